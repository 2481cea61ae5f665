package grapevine.data.io;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;

/** The address of the Hugging Face Hub, or of the mirror that HF_ENDPOINT names. */
public final class HubEndpoint {
    private HubEndpoint() {}

    /**
     * The address for a value of HF_ENDPOINT, which may be null or blank, without a slash at its end. The error does not
     * repeat the value, since it may hold a password.
     */
    public static URI of(String value) {
        if (value == null || value.isBlank()) return URI.create("https://huggingface.co");
        String needs = "HF_ENDPOINT needs an address such as https://huggingface.co, without a password, got another";
        try {
            URI address = new URI(value.strip().replaceAll("/+$", ""));
            if (address.getHost() == null
                    || !Set.of("http", "https").contains(String.valueOf(address.getScheme()))
                    || address.getUserInfo() != null
                    || address.getQuery() != null) throw new IllegalArgumentException(needs);
            return address;
        } catch (URISyntaxException malformed) {
            throw new IllegalArgumentException(needs);
        }
    }
}
