package io.annealdb.repair.owner;

/** Of a call that was sent to an owner; so several owners work at the same time. */
@FunctionalInterface
public interface PendingAnswer<A> {
    /** Waits for it; to be called once, by the thread that has sent the call. */
    A receive() throws OwnerUnavailableException;
}
