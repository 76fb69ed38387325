// A finding counts only once a second person has reached the same one.

/** Finds someone other than `by` who reached the same finding. Returns undefined if nobody has. */
export const findSecondOpinion = <F>(
  findings: Readonly<Record<string, F>>,
  finding: F,
  by: string,
): string | undefined => Object.entries(findings).find(([person, found]) => person !== by && found === finding)?.[0];
