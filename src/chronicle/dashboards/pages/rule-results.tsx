// Loads what the pages of protocols and barriers say about whether they work.
import { readBreachAmounts, sumByUnit } from '#custody';
import { renderBreaches } from '#custody/breaches/pages/lists.tsx';
import { describeQuotaUse, loadQuotas } from '#custody/limits/pages/quotas.ts';
import type { CourseRef } from '#governance';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { clearanceOf, readSinceTheVote } from '../index.ts';
import { renderBeforeAndAfter } from './before-and-after.tsx';
import { queryOf } from './load.ts';
import { SinceTheVoteLead } from './since-the-vote-lead.tsx';
import { NotCovered, WhereItsMaterialWent } from './since-the-vote.tsx';
import { describeLeftAgainst } from './wording.ts';

async function renderQuotas(visit: Visit, protocol: string) {
  const quotas = await loadQuotas(visit, [protocol]);
  return (
    quotas.length > 0 && (
      <Section title={visit.words.custody.rations.quotas}>
        {quotas.map((quota) => (
          <p>{describeQuotaUse(visit, quota)}</p>
        ))}
      </Section>
    )
  );
}

/** The sentence that the page leads with, and the sections that follow. */
export async function renderResults(visit: Visit, ref: CourseRef) {
  const found = await readSinceTheVote((view) => visit.read(view), ref, queryOf(visit));
  const { sinceFirstCovered: shown, materials = [], hasEnded = false } = found ?? {};
  const props = shown ? { visit, shown, hasEnded, ...ref } : undefined;
  const isProtocol = ref.kind === 'protocol';
  return {
    lead: props && materials.length > 0 ? <SinceTheVoteLead {...props} materials={materials} /> : undefined,
    results: (
      <>
        {props && <WhereItsMaterialWent {...props} />}
        {await renderBreaches(visit, ref.rule)}
        {props && <NotCovered {...props} />}
        {isProtocol && (await renderQuotas(visit, ref.rule))}
        {isProtocol && (await renderBeforeAndAfter(visit, ref.rule))}
      </>
    ),
  };
}

/** Under any of its texts. Undefined if nothing has, or the reader may not know. */
export async function describeLeftAgainstSoFar(visit: Visit, protocol: string): Promise<string | undefined> {
  if (!clearanceOf(visit.viewer).everything) return undefined;
  const breaches = await readBreachAmounts((view) => visit.read(view));
  return describeLeftAgainst(visit, sumByUnit(breaches.listBooked(protocol)));
}
