// Shortens a text to its opening sentences, or to whole words if no sentence ends at a suitable place.
const MAX_LENGTH = 200;
const MIN_LENGTH = 60;

export function shortenToExcerpt(text: string, longest = MAX_LENGTH): string {
  const [line = ''] = text.split('\n', 1);
  if (line.length <= longest) return line;
  const cut = line.slice(0, longest);
  const sentences = Math.max(cut.lastIndexOf('. '), cut.lastIndexOf('! '), cut.lastIndexOf('? ')) + 1;
  return sentences >= MIN_LENGTH ? cut.slice(0, sentences) : `${cut.slice(0, Math.max(cut.lastIndexOf(' '), 1))} …`;
}
