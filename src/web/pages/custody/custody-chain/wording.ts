// Says what the rules made of a handover, on pages and in case files.
import type { Finding, RuleInForce } from '#custody';
import type { Visit } from '#web/visit.ts';

type NamedRule = Pick<RuleInForce, 'title' | 'since'> & Partial<Pick<RuleInForce, 'kind'>>;

interface Judged {
  readonly finding: Finding;
  readonly because: readonly NamedRule[];
  readonly inForce?: readonly NamedRule[];
}

export function describeFinding(
  { say, words }: Pick<Visit, 'say' | 'words'>,
  { finding, because, inForce = [] }: Judged,
): string {
  const { hands } = words.materials;
  function nameRule({ kind, title, since }: NamedRule): string {
    if (kind === 'expulsion') return words.custody.breaches.expulsion;
    const rule = words.people.said({ text: title });
    return since === null ? rule : hands.rule({ rule, day: say.dayAndTime(since) });
  }
  const rules = (finding === 'allowed' ? inForce : because).map(nameRule);
  return rules.length === 0 ? hands.noRule : hands.findings[finding]({ rules: say.list(rules) });
}
