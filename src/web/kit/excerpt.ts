// Shortens a text to its opening sentences, or to whole words if no sentence ends at a suitable place.
const MAX_LENGTH = 200;
const MIN_LENGTH = 60;

/** The longest start of a text that has at most `longest` code units and ends between two characters. */
const cutBetweenCharacters = (text: string, longest: number): string =>
  text.slice(0, new Intl.Segmenter().segment(text).containing(longest)?.index);

export function shortenToExcerpt(text: string, longest = MAX_LENGTH): string {
  const [line = ''] = text.split('\n', 1);
  if (line.length <= longest) return line;
  const cut = line.slice(0, longest);
  const sentences = Math.max(cut.lastIndexOf('. '), cut.lastIndexOf('! '), cut.lastIndexOf('? ')) + 1;
  if (sentences >= MIN_LENGTH) return cut.slice(0, sentences);
  const words = cut.lastIndexOf(' ');
  // Some scripts have no spaces, and neither has a row of emoji.
  return `${words >= longest / 4 ? cut.slice(0, words) : cutBetweenCharacters(line, longest - 1)} …`;
}
