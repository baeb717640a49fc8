package sandstore.shell.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A folder of 20,000 names, of which a page is seen at a time. */
class PagedNamesTest {
  private final TreeSet<String> folder = new TreeSet<>();
  private final List<String> asked = new ArrayList<>();

  PagedNamesTest() {
    IntStream.range(0, 20_000).forEach(i -> folder.add("img-" + i));
  }

  private FolderListing.Names names(String begin) {
    asked.clear();
    return new PagedNames(
            (after, limit) -> {
              asked.add(after);
              List<String> page = folder.tailSet(after, false).stream().limit(limit + 1L).toList();
              boolean more = page.size() > limit;
              return new FolderListing.Names(more ? page.subList(0, limit) : page, more);
            })
        .beginning(begin);
  }

  @Test
  void whatAllHaveInCommonIsKnown() {
    assertThat(names("").more()).isTrue();
    assertThat(names("").common()).isEqualTo("img-");
    folder.add("zebra");
    folder.add("images");
    assertThat(names("").common()).isEmpty();
    assertThat(names("i").common()).isEqualTo("im");
    assertThat(asked).hasSizeLessThan(6);
  }

  @Test
  void aNameIsFoundByItsBeginning() {
    folder.add("zebra");
    assertThat(names("ze")).isEqualTo(new FolderListing.Names(List.of("zebra"), false));
    assertThat(names("zebra")).isEqualTo(new FolderListing.Names(List.of("zebra"), false));
    assertThat(names("img-1999").names())
        .containsExactly(
            "img-1999",
            "img-19990",
            "img-19991",
            "img-19992",
            "img-19993",
            "img-19994",
            "img-19995",
            "img-19996",
            "img-19997",
            "img-19998",
            "img-19999");
    assertThat(names("nothing")).isEqualTo(FolderListing.Names.NONE);
    assertThat(asked).hasSize(1);
  }
}
