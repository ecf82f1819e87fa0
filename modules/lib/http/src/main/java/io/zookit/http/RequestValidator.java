package io.zookit.http;

import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.zookit.model.Utf8;
import io.zookit.spi.transport.PeerFacts;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Applies the rules of RFC 9110 and RFC 9112 that Netty's decoder leaves to the server, and builds the request for the handler. */
final class RequestValidator {
    /** The limit for the request line, and separately for all headers. */
    static final int HEAD_BYTES_MAX = 16 << 10;

    private static final Pattern HOST = Pattern.compile("(\\[[\\w:.%~-]+]|[\\w.~%!$&'()*+,;=-]*)(:[0-9]*)?");
    private static final Pattern ABSOLUTE_TARGET =
            Pattern.compile("(https?)://([^/?:][^/?]*)/?(.*)", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private RequestValidator() {}

    /** Scripts end lines with a bare LF. Accepting that cannot smuggle a request, because a connection carries only one. */
    static HttpDecoderConfig decoderConfig() {
        return new HttpDecoderConfig()
                .setMaxInitialLineLength(HEAD_BYTES_MAX)
                .setMaxHeaderSize(HEAD_BYTES_MAX)
                .setStrictLineParsing(false)
                .setUseRfc9112TransferEncoding(true);
    }

    static HttpRequest validate(
            io.netty.handler.codec.http.HttpRequest head, PeerFacts client, boolean encrypted, InputStream body)
            throws BadRequestException {
        checkSyntax(head);
        checkHost(head);
        checkBody(head);
        Map<String, String> headers = new LinkedHashMap<>();
        head.headers()
                .forEach(header ->
                        headers.putIfAbsent(header.getKey().toLowerCase(Locale.ROOT), text(header.getValue())));
        String target = text(head.uri());
        Matcher absolute = ABSOLUTE_TARGET.matcher(target);
        if (absolute.matches()) {
            if (!encrypted && absolute.group(1).equalsIgnoreCase("https")) {
                throw refusal(HttpResponseStatus.MISDIRECTED_REQUEST, "an https target requires TLS");
            }
            headers.put("host", validHost(absolute.group(2)));
            target = "/" + absolute.group(3);
        } else if (target.equals("*") && head.method().equals(HttpMethod.OPTIONS)) {
            target = "/";
        } else if (!target.startsWith("/")) {
            throw refusal(HttpResponseStatus.BAD_REQUEST, "the request target is not a path");
        }
        QueryStringDecoder uri = new QueryStringDecoder(target, StandardCharsets.UTF_8, true, HEAD_BYTES_MAX, true);
        try {
            Map<String, String> first = new LinkedHashMap<>();
            uri.parameters().forEach((name, values) -> first.put(name, values.get(0)));
            return new HttpRequest(
                    head.method().name(), uri.path(), first, uri.parameters(), headers, client, encrypted, body);
        } catch (IllegalArgumentException malformed) {
            throw refusal(HttpResponseStatus.BAD_REQUEST, "the request target has invalid percent-encoding");
        }
    }

    private static void checkSyntax(io.netty.handler.codec.http.HttpRequest head) throws BadRequestException {
        Throwable failure = head.decoderResult().cause();
        if (failure instanceof TooLongHttpLineException) {
            throw refusal(
                    HttpResponseStatus.REQUEST_URI_TOO_LONG, "the request line exceeds " + HEAD_BYTES_MAX + " bytes");
        }
        if (failure instanceof TooLongHttpHeaderException) {
            throw refusal(
                    HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                    "the headers exceed " + HEAD_BYTES_MAX + " bytes");
        }
        if (failure != null) {
            throw refusal(HttpResponseStatus.BAD_REQUEST, "the request line or a header is malformed");
        }
        HttpVersion version = head.protocolVersion();
        if (!version.protocolName().equals("HTTP") || version.majorVersion() != 1) {
            throw refusal(HttpResponseStatus.HTTP_VERSION_NOT_SUPPORTED, "only HTTP/1.0 and HTTP/1.1 are supported");
        }
    }

    private static void checkHost(io.netty.handler.codec.http.HttpRequest head) throws BadRequestException {
        List<String> hosts = head.headers().getAll(HttpHeaderNames.HOST);
        if (hosts.size() == 1) {
            validHost(hosts.get(0));
        } else if (!hosts.isEmpty() || head.protocolVersion().minorVersion() > 0) {
            throw refusal(HttpResponseStatus.BAD_REQUEST, "exactly one Host header is required");
        }
    }

    private static String validHost(String host) throws BadRequestException {
        if (!HOST.matcher(host).matches()) {
            throw refusal(HttpResponseStatus.BAD_REQUEST, "the host is invalid");
        }
        return host;
    }

    private static void checkBody(io.netty.handler.codec.http.HttpRequest head) throws BadRequestException {
        List<String> encodings = head.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (!encodings.isEmpty()
                && (head.protocolVersion().minorVersion() == 0
                        || !String.join(",", encodings).equalsIgnoreCase("chunked"))) {
            throw refusal(
                    HttpResponseStatus.BAD_REQUEST, "the only supported transfer encoding is chunked, in HTTP/1.1");
        }
        boolean hasBody = !encodings.isEmpty() || HttpUtil.getContentLength(head, 0L) > 0;
        if (hasBody && !head.method().equals(HttpMethod.POST)) {
            throw refusal(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "only POST requests may have a body");
        }
    }

    /**
     * Decodes a text as UTF-8 if it is valid, and otherwise returns it unchanged. Netty maps each byte to one character. Tools such as curl send
     * credentials and paths in UTF-8, so that is tried first.
     */
    private static String text(String latin1) {
        return Utf8.decode(latin1.getBytes(StandardCharsets.ISO_8859_1)).orElse(latin1);
    }

    private static BadRequestException refusal(HttpResponseStatus status, String message) {
        return new BadRequestException(status.code(), message);
    }
}
