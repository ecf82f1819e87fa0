package com.example.zookit.paths;

import io.zookit.model.Id;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.Authorizer;
import java.util.List;

/** Reserves each subtree {@code /home/NAME} for the user of that name in one authentication scheme. */
record PathsAuthorizer(String scheme) implements Authorizer {
    private static final String HOMES = "/home/";

    @Override
    public boolean allows(List<Id> identities, AccessRequest request) {
        String path = request.path();
        if (!path.startsWith(HOMES)) {
            return true;
        }
        int end = path.indexOf('/', HOMES.length());
        String owner = path.substring(HOMES.length(), end < 0 ? path.length() : end);
        return identities.contains(new Id(scheme, owner));
    }
}
