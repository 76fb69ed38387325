// Finds barriers by their title and reasons.
import type { Candidate, Finder, Wanted } from '#web/finder.ts';
import { isAnnulled } from '#web/kit/rules.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import type { Visit } from '#web/visit.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';

async function findBarriers(visit: Visit, wanted: Wanted): Promise<Candidate[]> {
  const { raised, lifted, ended } = visit.words.search.barrier;
  const { barrier } = await visit.read(mandatesView);
  const governance = await visit.read(protocolStatusView);
  return barrier.find(wanted).rows.map(({ key, title, reasons, state, raisedAt, until }) => ({
    href: `/barriers/${key}`,
    title,
    texts: [reasons],
    at: raisedAt,
    describe: () =>
      state === 'raised' && visit.now < until
        ? [raised({ until: visit.formatDeadline(until) })]
        : [
            isAnnulled(governance, key) ? visit.words.disputes.wasAnnulled : state === 'lifted' ? lifted : ended,
            visit.say.day(raisedAt),
          ],
  }));
}

export const finder: Finder = { defence: findBarriers };
