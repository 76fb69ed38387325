// How a text begins: whole sentences where some fit, or else words.
const LONGEST = 200;
const SHORTEST = 60;

export function excerpt(text: string, longest = LONGEST): string {
  const [line = ''] = text.split('\n', 1);
  if (line.length <= longest) return line;
  const cut = line.slice(0, longest);
  const sentences = Math.max(cut.lastIndexOf('. '), cut.lastIndexOf('! '), cut.lastIndexOf('? ')) + 1;
  return sentences >= SHORTEST ? cut.slice(0, sentences) : `${cut.slice(0, Math.max(cut.lastIndexOf(' '), 1))} …`;
}
