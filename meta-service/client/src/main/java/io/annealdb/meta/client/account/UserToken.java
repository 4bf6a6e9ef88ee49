package io.annealdb.meta.client.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * JSON web tokens (RFC 7519) as InfluxDB takes them: a {@code username} and an expiry, signed with
 * a secret that the sender and all data nodes share.
 */
public final class UserToken {
    /** By the name in a token's header. */
    private static final Map<String, String> MACS =
            Map.of("HS256", "HmacSHA256", "HS384", "HmacSHA384", "HS512", "HmacSHA512");

    /** Made when first needed: it loads hundreds of classes. */
    private final Supplier<ObjectMapper> json = Suppliers.memoize(() -> new ObjectMapper());

    private final byte[] secret;

    /**
     * @param secret not empty
     */
    public UserToken(String secret) {
        if (secret.isEmpty()) {
            throw new IllegalArgumentException("a token is signed with a secret");
        }
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
    }

    /** A token for a user, signed with HS256. */
    public String sign(String user, Instant expires) {
        ObjectNode claims = json.get().createObjectNode();
        claims.put("username", user).put("exp", expires.getEpochSecond());
        return signed("{\"alg\":\"HS256\",\"typ\":\"JWT\"}", claims.toString());
    }

    /** Both are JSON; the header names HS256. */
    String signed(String header, String claims) {
        String signed = base64(header) + "." + base64(claims);
        return signed + "." + base64(mac("HS256", signed));
    }

    /**
     * Whom a token names.
     *
     * @throws AccessRefusedException in InfluxDB's words if it cannot be trusted
     */
    public String userOf(String token, Instant now) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) {
            throw AccessRefusedException.unknown("token contains an invalid number of segments");
        }
        String method = decoded(parts[0]).path("alg").asText();
        JsonNode claims = decoded(parts[1]);
        if (!MACS.containsKey(method)) {
            throw AccessRefusedException.unknown("unexpected signing method: " + method);
        }
        byte[] right = mac(method, parts[0] + "." + parts[1]);
        if (!MessageDigest.isEqual(right, bytes(parts[2]))) {
            throw AccessRefusedException.unknown("signature is invalid");
        }
        checkTime(claims, now.getEpochSecond());
        JsonNode user = claims.path("username");
        if (!user.isTextual()) {
            throw AccessRefusedException.unknown("username in token must be a string");
        }
        if (user.asText().isEmpty()) {
            throw AccessRefusedException.unknown("token must contain a username");
        }
        return user.asText();
    }

    private static void checkTime(JsonNode claims, long now) {
        JsonNode expires = claims.path("exp");
        if (!expires.isNumber() || expires.asLong() == 0) {
            throw AccessRefusedException.unknown("token expiration required");
        }
        if (now > expires.asLong()) {
            throw AccessRefusedException.unknown("Token is expired");
        }
        if (now < claims.path("nbf").asLong(0)) {
            throw AccessRefusedException.unknown("Token is not valid yet");
        }
    }

    private byte[] mac(String method, String signed) {
        try {
            Mac mac = Mac.getInstance(MACS.get(method));
            mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
            return mac.doFinal(signed.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks " + MACS.get(method), e);
        }
    }

    private JsonNode decoded(String part) {
        try {
            return json.get().readTree(bytes(part));
        } catch (IOException e) {
            throw AccessRefusedException.unknown("token is malformed");
        }
    }

    private static String base64(String text) {
        return base64(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] bytes(String part) {
        try {
            return Base64.getUrlDecoder().decode(part);
        } catch (IllegalArgumentException e) {
            throw AccessRefusedException.unknown("token is malformed");
        }
    }
}
