package io.annealdb.meta.client.operator;

import io.annealdb.image.account.PasswordHash;
import io.annealdb.points.UrlPasswords;
import io.annealdb.proto.CurrentImageReply;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.ImageReply;
import io.annealdb.proto.StatusReply;
import io.annealdb.proto.SubscriptionProto;

/** Takes passwords and their hashes out of answers to operators who are no admins. */
final class HiddenPasswords {
    private HiddenPasswords() {}

    @SuppressWarnings("unchecked") // each comes back as what it was
    static <A> A in(A answer) {
        if (answer instanceof StatusReply status) {
            return (A) status.toBuilder().setImage(in(status.getImage())).build();
        }
        if (answer instanceof CurrentImageReply current) {
            return (A) current.toBuilder().setImage(in(current.getImage())).build();
        }
        if (answer instanceof ImageReply image) {
            ImageReply.Builder out = image.toBuilder();
            if (image.hasImage()) {
                out.setImage(in(image.getImage()));
            }
            if (image.hasChange()) {
                out.getChangeBuilder().setImage(in(image.getChange().getImage()));
            }
            return (A) out.build();
        }
        return answer;
    }

    private static ImageProto in(ImageProto image) {
        ImageProto.Builder out = image.toBuilder();
        out.getUsersBuilderList().forEach(user -> user.setPassword(PasswordHash.HIDDEN.text()));
        out.getSubscriptionsBuilderList().forEach(HiddenPasswords::hide);
        out.getDroppedBuilderList()
                .forEach(each -> each.getSubscriptionsBuilderList().forEach(HiddenPasswords::hide));
        return out.build();
    }

    private static void hide(SubscriptionProto.Builder subscription) {
        for (int at = 0; at < subscription.getDestinationsCount(); at++) {
            subscription.setDestinations(
                    at, UrlPasswords.hiddenInValid(subscription.getDestinations(at)));
        }
    }
}
