// Says which rules a sale broke, on its own page and on its report's.
import { Badge } from '#web/kit/list.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { markIfAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import type { Breach } from '#custody/breaches/breaches.queries.ts';
import { distinctRules, findRuleOfSale, nameRules } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly breach: Breach;
}

export function OutcomeBadge({ visit, breach }: Props) {
  const { outcome } = breach;
  const tone = outcome === 'breach' ? 'alarm' : outcome === 'waiting' ? 'due' : undefined;
  return <Badge tone={tone}>{visit.words.custody.breaches.labels[outcome]}</Badge>;
}

export function Verdict({ visit, breach: { state, lines, occurredAt } }: Props) {
  const { verdicts } = visit.words.custody.breaches;
  const describe = (list: 'broke' | 'predates', text: typeof verdicts.broke) =>
    distinctRules(lines.flatMap((line) => line[list])).map((rule) => {
      const version = findRuleOfSale(visit, rule, occurredAt, list === 'predates');
      const link = linkTo(
        visit.to(rule.kind === 'expulsion' ? `/proposals/${rule.proposal}` : (version?.to ?? '/protocols')),
      );
      return text({ rule: markIfAnnulled(visit.words, version, nameRules(visit, [rule])), link });
    });
  const sentences = [
    ...describe('broke', state === 'booked' ? verdicts.broke : verdicts.wouldBreak),
    ...describe('predates', verdicts.predates),
  ];
  if (sentences.length === 0) return <p>{verdicts.allowed}</p>;
  return sentences.map((sentence) => (
    <p>
      <Phrase of={sentence} />
    </p>
  ));
}

export function BreachMark({ visit, breach }: { readonly visit: Visit; readonly breach: Breach | undefined }) {
  if (breach?.state !== 'booked') return null;
  const { labels, see } = visit.words.custody.breaches;
  const { outcome } = breach;
  return (
    <section class={outcome === 'breach' ? 'wrong' : undefined}>
      <h2>{labels[outcome]}</h2>
      <Verdict visit={visit} breach={breach} />
      {breach.isReported && (
        <p class="no-print">
          <a href={visit.to(`/breaches/${breach.key}`)}>{see}</a>
        </p>
      )}
    </section>
  );
}
