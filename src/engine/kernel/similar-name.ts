// Finds what somebody probably meant to type.
import leven from 'leven';

/** The known name that is nearest to `name`, if at most `most` letters differ. */
export function findSimilarName(name: string, known: Iterable<string>, most: 1 | 2 = 2): string | undefined {
  let best: { readonly name: string; readonly distance: number } | undefined;
  for (const one of known) {
    const distance = leven(name, one, { maxDistance: most + 1 });
    if (distance <= most && (!best || distance < best.distance)) best = { name: one, distance };
  }
  return best?.name;
}
