package io.annealdb.meta.members;

import io.annealdb.image.MetaNodeInfo;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.meta.log.NoLeaderException;
import io.annealdb.meta.log.RaftLog;
import io.annealdb.meta.log.RaftLog.Member;
import io.annealdb.proto.ChangeMembersReply;
import io.annealdb.proto.ChangeMembersRequest;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaNodeProto;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.RegisterMetaNode;
import io.annealdb.proto.RemoveMetaNode;
import io.annealdb.wire.HostName;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds and removes meta nodes, on the leader, one at a time. First the log, then the image: should
 * the leader die in between, the next one removes from the image who no longer votes ({@link
 * #tidy}), and who votes enters itself ({@link OwnAddress}). Each step may be repeated.
 */
public final class MemberChanges {
    /** For a new member to catch up with the image and the log behind it. */
    public static final Duration CATCH_UP = Duration.ofSeconds(60);

    /** What is refused, in words for the operator. */
    private static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        Refused(String why) {
            super(why);
        }
    }

    private final String self;
    private final String group;
    private final RaftLog log;
    private final MetaPeers peers;
    private final InstantSource clock;

    /**
     * @param self the name of this meta node
     * @param group the id of its Raft group
     */
    public MemberChanges(
            String self, String group, RaftLog log, MetaPeers peers, InstantSource clock) {
        this.self = self;
        this.group = group;
        this.log = log;
        this.peers = peers;
        this.clock = clock;
    }

    /**
     * Changes the members, if this node leads. Who is to go cannot lead: it hands over, and answers
     * that there is no leader.
     *
     * @throws NoLeaderException if it does not lead, or lost the lead meanwhile
     */
    public synchronized ChangeMembersReply change(ChangeMembersRequest asked)
            throws NoLeaderException, InterruptedException {
        ChangeMembersReply.Builder reply = ChangeMembersReply.newBuilder();
        try {
            if (log.image().rules() < MetaRules.MEMBERS) {
                throw new Refused(
                        "A meta node runs an older release, or does not answer: run one release on"
                                + " all of them, and try again.");
            }
            reply.setName(
                    asked.hasAdd()
                            ? add(asked.getAdd())
                            : remove(asked.getRemove(), asked.getRepeated()));
        } catch (Refused e) {
            reply.setError(e.getMessage());
        }
        return reply.addAllMembers(described(log)).build();
    }

    /** Whether a meta node takes part in another Raft group than this one. */
    public boolean isOfAnotherGroup(PeerReply node) {
        return !node.getGroup().equals(group);
    }

    /** Who votes, with the addresses in the image. */
    public static List<MetaNodeProto> described(RaftLog log) {
        Map<String, MetaNodeInfo> known =
                log.image().metaNodes().stream()
                        .collect(Collectors.toMap(MetaNodeInfo::name, node -> node));
        return log.members().stream()
                .map(member ->
                        MetaNodeProto.newBuilder()
                                .setName(member.name())
                                .setRaftAddress(member.address())
                                .setOperatorAddress(
                                        known.containsKey(member.name())
                                                ? known.get(member.name()).operatorAddress()
                                                : "")
                                .build())
                .toList();
    }

    private String add(String address) throws Refused, NoLeaderException, InterruptedException {
        List<Member> now = log.members();
        PeerReply node =
                peers.ask(address)
                        .orElseThrow(() ->
                                new Refused(
                                        "No meta node answers at %s. Start it there, with [meta] peers naming itself and one of %s."
                                                .formatted(address, names(now))));
        check(node, address, now);
        Member added = new Member(node.getName(), node.getRaftAddress());
        List<Member> next =
                Stream.concat(
                                now.stream().filter(other -> !other.name().equals(added.name())),
                                Stream.of(added))
                        .toList();
        refuseWithoutMajority(next, added.name());
        if (!now.contains(added)) {
            changed(now, next, added.name() + " did not catch up in time. See its log");
        }
        propose(
                MetaCommand.newBuilder()
                        .setRegisterMetaNode(
                                RegisterMetaNode.newBuilder()
                                        .setName(node.getName())
                                        .setOperatorAddress(node.getOperatorAddress())
                                        .setRaftAddress(node.getRaftAddress())));
        return added.name();
    }

    private void check(PeerReply node, String address, List<Member> now) throws Refused {
        if (node.getGroup().isEmpty() || node.getRules() < log.image().rules()) {
            throw new Refused(
                    "The meta node at %s runs an older release. Start the one that the others run."
                            .formatted(address));
        }
        if (isOfAnotherGroup(node)) {
            throw new Refused(
                    node.getClusterId().isEmpty()
                            ? "The meta node %s reached none of %s when it started. Name one of them in its [meta] peers, and start it again."
                                    .formatted(node.getName(), names(now))
                            : "The meta node %s is of another cluster, %s. Set its [meta] dir to an empty folder."
                                    .formatted(node.getName(), node.getClusterId()));
        }
        for (Member member : now) {
            if (!member.name().equals(node.getName())
                    && HostName.isLoopback(member.address())
                            != HostName.isLoopback(node.getRaftAddress())) {
                Member local = HostName.isLoopback(member.address()) ? member : of(node);
                throw new Refused(
                        "The meta node %s is known as %s, which other machines do not reach. Set its [meta] peers to NAME@HOST for each meta node, itself included, and start it again."
                                .formatted(local.name(), local.address()));
            }
        }
        Optional<String> former =
                log.image().metaNodes().stream()
                        .filter(known -> known.name().equals(node.getName()))
                        .map(MetaNodeInfo::operatorAddress)
                        .filter(known -> !known.equals(node.getOperatorAddress()))
                        .findFirst();
        if (former.isPresent()
                && peers.ask(former.get())
                        .filter(other -> other.getName().equals(node.getName()))
                        .filter(other ->
                                !other.getOperatorAddress().equals(node.getOperatorAddress()))
                        .isPresent()) {
            throw new Refused(
                    "There is a meta node %s already, at %s. Give the one at %s another name."
                            .formatted(node.getName(), former.get(), address));
        }
    }

    private static Member of(PeerReply node) {
        return new Member(node.getName(), node.getRaftAddress());
    }

    private String remove(String name, boolean repeated)
            throws Refused, NoLeaderException, InterruptedException {
        List<Member> now = log.members();
        List<Member> next = now.stream().filter(member -> !member.name().equals(name)).toList();
        boolean listed =
                log.image().metaNodes().stream().anyMatch(node -> node.name().equals(name));
        if (next.size() == now.size() && !listed) {
            if (repeated) {
                return name;
            }
            throw new Refused("There is no meta node %s, but %s.".formatted(name, names(now)));
        }
        if (next.isEmpty()) {
            throw new Refused(
                    name + " is the last meta node. Add another one first: anneal meta add.");
        }
        refuseWithoutMajority(next, "");
        if (next.size() < now.size()) {
            changed(now, next, "The others did not agree in time");
        }
        propose(
                MetaCommand.newBuilder()
                        .setRemoveMetaNode(RemoveMetaNode.newBuilder().setName(name)));
        return name;
    }

    /** A change that no majority of the new members can confirm would leave them without leader. */
    private void refuseWithoutMajority(List<Member> next, String answered) throws Refused {
        Map<String, PeerReply> answers = peers.ask();
        List<Member> silent =
                next.stream()
                        .filter(member ->
                                !member.name().equals(self)
                                        && !member.name().equals(answered)
                                        && !answers.containsKey(member.name()))
                        .toList();
        if (2 * (next.size() - silent.size()) <= next.size()) {
            throw new Refused(
                    "Of the meta nodes %s only %d would answer: no majority. Start %s, or remove it first."
                            .formatted(names(next), next.size() - silent.size(), names(silent)));
        }
    }

    private void changed(List<Member> now, List<Member> next, String otherwise)
            throws Refused, NoLeaderException, InterruptedException {
        try {
            log.changeMembers(now, next, CATCH_UP);
        } catch (IOException e) {
            if (!log.leader().equals(Optional.of(self))) {
                throw new NoLeaderException(
                        "The leader of the meta nodes changed meanwhile. Look with anneal nodes,"
                                + " and try again.",
                        e);
            }
            throw new Refused(
                    "%s (%s). Nothing is lost: try again.".formatted(otherwise, e.getMessage()));
        }
    }

    /** Removes from the image who votes no more: a leader may have died before it did. */
    public synchronized void tidy() throws NoLeaderException, InterruptedException {
        if (log.image().rules() < MetaRules.MEMBERS) {
            return;
        }
        List<String> voting = log.members().stream().map(Member::name).toList();
        for (MetaNodeInfo node : log.image().metaNodes()) {
            if (!voting.contains(node.name())) {
                propose(
                        MetaCommand.newBuilder()
                                .setRemoveMetaNode(
                                        RemoveMetaNode.newBuilder().setName(node.name())));
            }
        }
    }

    /** By the rules that hold nothing refuses these commands. */
    private void propose(MetaCommand.Builder command)
            throws NoLeaderException, InterruptedException {
        log.proposeAsLeader(command.setNow(clock.millis()).build());
    }

    private static String names(List<Member> members) {
        return members.stream().map(Member::name).collect(Collectors.joining(", "));
    }
}
