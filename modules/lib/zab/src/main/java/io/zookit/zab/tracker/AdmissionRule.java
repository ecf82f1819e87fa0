package io.zookit.zab.tracker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.wire.AdmissionState;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.storage.LocalLog;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/** Decides whether servers must prove their membership, and holds the secrets of the first proof. {@code RULES.md} has the argument. */
public final class AdmissionRule {
    private final ZabEffects effects;
    private final LocalLog log;
    private final Runnable listener;

    private AdmissionState state = AdmissionState.NONE;
    private List<UnaryOperator<byte[]>> signers = List.of();
    private boolean supported;
    private boolean enabled;
    private boolean peersAuthenticate;

    /** @param listener called after each change */
    public AdmissionRule(ZabEffects effects, LocalLog log, Runnable listener) {
        this.effects = effects;
        this.log = log;
        this.listener = listener;
    }

    /** See {@code ZabNode.supportAdmission}. */
    public void support(AdmissionState stored, boolean authenticated) {
        supported = true;
        state = stored;
        peersAuthenticate = authenticated;
    }

    /** See {@code ZabNode.admissionChanged}. */
    public void configure(boolean verifies, AdmissionState found, List<UnaryOperator<byte[]>> secrets) {
        enabled = verifies;
        signers = secrets;
        update(found);
        listener.run();
    }

    /** Adds what a server that has passed knows. It cannot end either condition. */
    public void merge(AdmissionState theirs) {
        if (update(theirs)) {
            listener.run();
        }
    }

    /** Reports that this server has joined a member of an older release, which admits any server. The rule starts again as after an upgrade. */
    public void joinedOlderMember() {
        if (replace(new AdmissionState(false, state.protectsData()))) {
            listener.run();
        }
    }

    private boolean update(AdmissionState other) {
        return replace(new AdmissionState(
                enabled && (state.started() || other.started()), state.protectsData() || other.protectsData()));
    }

    private boolean replace(AdmissionState next) {
        AdmissionState before = state;
        state = next;
        boolean changed = state.started() != before.started() || state.protectsData() != before.protectsData();
        // The directory of a server that has joined no ensemble stays empty.
        if (changed && (state.started() || before.started() || log.lastZxid() != 0)) {
            effects.saveAdmission(state);
        }
        return changed;
    }

    public AdmissionState state() {
        return state;
    }

    /** Returns whether this server sends and responds to challenges. */
    public boolean isSupported() {
        return supported;
    }

    /** Returns whether neither the operator nor TLS or SASL between the servers has lifted the rule. */
    public boolean isEnabled() {
        return enabled && !peersAuthenticate;
    }

    /** Returns whether every server must prove its membership. */
    public boolean applies() {
        return isEnabled() && state.demandsProof();
    }

    /**
     * Returns whether a learner must pass before it joins. Those of a new ensemble do so ahead of the rule, so that its start closes no link.
     *
     * @param canProve whether the learner responds to challenges
     */
    public boolean demandsProof(boolean canProve) {
        return applies() || (canProve && isEnabled() && state.protectsData() && log.lastZxid() == 0);
    }

    /** Returns what a learner signs. With both ids, its response is worthless on the link of any other pair of servers. */
    public static String challengeText(long learner, long upstream, String nonce) {
        return "learner " + learner + " of server " + upstream + " signs " + nonce;
    }

    /** Returns the signatures of a text under each secret, separated by spaces. */
    public String sign(String text) {
        StringJoiner signatures = new StringJoiner(" ");
        signers.forEach(signer -> signatures.add(HexFormat.of().formatHex(signer.apply(text.getBytes(UTF_8)))));
        return signatures.toString();
    }

    /** Returns whether one of the words is a signature of the text. */
    public boolean isSigned(String text, String words) {
        return shareWord(sign(text), words);
    }

    /** Returns whether two lists that are separated by spaces have a common word. The time does not reveal the expected ones. */
    public static boolean shareWord(String expected, String received) {
        for (String secret : expected.split(" ", -1)) {
            for (String word : received.split(" ", -1)) {
                if (!secret.isEmpty() && MessageDigest.isEqual(secret.getBytes(UTF_8), word.getBytes(UTF_8))) {
                    return true;
                }
            }
        }
        return false;
    }
}
