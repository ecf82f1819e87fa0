package io.zookit.pipeline.connection;

import io.zookit.model.ErrorCode;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.ReplyHeader;
import io.zookit.wire.Xid;
import org.jspecify.annotations.Nullable;

/** Encodes each watch event once for all its watchers, who receive either a copy or a reference to an {@link EventPage}. */
public final class EventFrame {
    /** The connection state that every event reports. */
    private static final int SYNC_CONNECTED = 3;

    private final JuteWriter frame = new JuteWriter(256);
    private @Nullable WatchEventType type;
    private String path = "";
    private long zxid;
    private EventPage page = new EventPage(0);
    private boolean inPage;

    /** Creates an encoder without a current event. */
    public EventFrame() {}

    /** Makes an event the current one, and returns the length of its frame. */
    public int select(WatchEventType nextType, String nextPath, long nextZxid) {
        // The watchers of an event are notified consecutively with the same string, so this comparison is cheap.
        if (nextType != type || nextZxid != zxid || !nextPath.equals(path)) {
            type = nextType;
            path = nextPath;
            zxid = nextZxid;
            inPage = false;
            encode(nextType);
        }
        return frame.size();
    }

    /** Appends a copy of the current event. */
    public void copyTo(JuteWriter writer) {
        writer.insert(writer.size(), frame);
    }

    /** Returns a page whose newest event is the current one. */
    EventPage page() {
        if (!inPage) {
            if (!page.fits(frame.size())) {
                page = new EventPage(frame.size());
            }
            page.add(frame);
            inPage = true;
        }
        return page;
    }

    private void encode(WatchEventType event) {
        frame.clear();
        int start = frame.beginFrame();
        ReplyHeader.write(frame, Xid.NOTIFICATION, zxid, ErrorCode.OK);
        frame.writeInt(event.code());
        frame.writeInt(SYNC_CONNECTED);
        frame.writeString(path);
        frame.endFrame(start);
    }
}
