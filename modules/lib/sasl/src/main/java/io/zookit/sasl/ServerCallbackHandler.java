package io.zookit.sasl;

import java.util.Map;
import java.util.UUID;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;

/**
 * Server-side SASL callback handler, which supplies passwords and records the authenticated name. Each exchange has its
 * own instance.
 */
final class ServerCallbackHandler implements CallbackHandler {
    private final Map<String, String> users;
    private String requestedUser = "";
    private String proved = "";

    ServerCallbackHandler(Map<String, String> users) {
        this.users = users;
    }

    @Override
    public void handle(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                requestedUser = String.valueOf(name.getDefaultName());
                name.setName(requestedUser);
            } else if (callback instanceof RealmCallback realm) {
                realm.setText(realm.getDefaultText());
            } else if (callback instanceof AuthorizeCallback authorize) {
                // A peer may act only as itself. The JDK fails the exchange if the callback is not authorized.
                if (authorize.getAuthenticationID().equals(authorize.getAuthorizationID())) {
                    proved = authorize.getAuthenticationID();
                    authorize.setAuthorized(true);
                }
            }
        }
        for (Callback callback : callbacks) {
            if (callback instanceof PasswordCallback password) {
                // A random password makes an unknown user fail at the same step and with the same message as a wrong
                // password.
                String known =
                        users.getOrDefault(requestedUser, UUID.randomUUID().toString());
                password.setPassword(known.toCharArray());
            }
        }
    }

    /** Returns the authenticated name, or an empty string before authentication. */
    String proved() {
        return proved;
    }
}
