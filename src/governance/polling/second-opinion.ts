// A finding counts only once a second person has reached the same one.

/** The first other person who reached this finding, if any. */
export const otherWhoAgrees = <F>(findings: Readonly<Record<string, F>>, finding: F, by: string): string | undefined =>
  Object.entries(findings).find(([person, found]) => person !== by && found === finding)?.[0];
