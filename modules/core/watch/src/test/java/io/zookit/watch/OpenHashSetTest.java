package io.zookit.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpenHashSetTest {
    private static final class Element extends Hashed {
        Element(int hash) {
            super(hash);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 50, 5_000})
    void behavesAsASetByIdentityHoweverHashesCollide(int distinctHashes) {
        Random random = new Random(distinctHashes);
        OpenHashSet<Element> set = new OpenHashSet<>();
        Set<Element> model = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Element> elements = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            elements.add(new Element(random.nextInt(distinctHashes)));
        }
        for (int step = 0; step < 30_000; step++) {
            Element element = elements.get(random.nextInt(elements.size()));
            boolean growing = step / 5_000 % 2 == 0;
            if (random.nextInt(10) < (growing ? 7 : 3)) {
                assertEquals(model.add(element), set.add(element), "step " + step);
            } else {
                assertEquals(model.remove(element), set.remove(element), "step " + step);
            }
            assertEquals(model.size(), set.size());
        }
        for (Element element : elements) {
            assertEquals(model.contains(element), set.contains(element));
        }
        assertEquals(model, walk(set));
        elements.forEach(set::remove);
        assertEquals(0, set.size());
        assertTrue(set.slotCount() <= 8, "an empty set gives its space back");
    }

    /** A disconnect empties the index of all paths in the order of one watcher's paths. */
    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "1, 8", "1, 100", "40503, 0", "40503, 8", "65536, 0", "-1640531527, 0"})
    void aSetIsFilledAndEmptiedInTheOrderOfAnotherInLinearTime(int hashDistance, int othersPercent) {
        for (int size : new int[] {1_000, 1_400, 2_000, 2_700, 5_000}) {
            long small = stepsToCopyAndRemove(size, hashDistance, othersPercent);
            long large = stepsToCopyAndRemove(8 * size, hashDistance, othersPercent);
            assertTrue(large <= 12 * small, size + " elements take " + small + " steps, and 8 times as many " + large);
        }
    }

    private static long stepsToCopyAndRemove(int size, int hashDistance, int othersPercent) {
        OpenHashSet<Element> source = new OpenHashSet<>();
        OpenHashSet<Element> copy = new OpenHashSet<>();
        for (int i = 0; i < size + size * othersPercent / 100; i++) {
            (i < size ? source : copy).add(new Element(i * hashDistance));
        }
        List<Element> inOrder = IntStream.range(0, source.slotCount())
                .mapToObj(source::at)
                .filter(Objects::nonNull)
                .toList();
        long steps = 0;
        for (Element element : inOrder) {
            steps += stepsToAnEmptySlot(copy, element);
            assertTrue(copy.add(element));
        }
        for (Element element : inOrder) {
            steps += stepsToAnEmptySlot(copy, element);
            assertTrue(copy.remove(element));
        }
        return steps;
    }

    /** Returns the number of slots that adding or removing an element reads. */
    private static int stepsToAnEmptySlot(OpenHashSet<Element> set, Element element) {
        int steps = 1;
        for (int slot = set.firstSlot(element.hash); set.at(slot) != null; slot = set.nextSlot(slot)) {
            steps++;
        }
        return steps;
    }

    private static Set<Element> walk(OpenHashSet<Element> set) {
        Set<Element> found = Collections.newSetFromMap(new IdentityHashMap<>());
        for (int slot = 0; slot < set.slotCount(); slot++) {
            Element element = set.at(slot);
            if (element != null) {
                assertTrue(found.add(element));
            }
        }
        return found;
    }
}
