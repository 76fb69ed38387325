// Opening the roll for inspection, objecting to it, and ruling on an objection.
import { assertMembersOnly } from '#community';
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { loadProposalSubject } from '#web/pages/governance/proposals/subjects.ts';
import type { Visit } from '#web/visit.ts';
import { FindOnObjection, LayOpenRoll, ObjectToRoll } from '#governance/paper-votes/objection.commands.ts';
import { objectionRejections, type ObjectionKind } from '#governance/paper-votes/objections.ts';
import { ObjectionText } from './objections.page.tsx';
import { objectionsPath, loadOpenRoll } from './open-roll.ts';

/**
 * Loads the person named in the URL. The objection is `not-entitled` if they are on the roll, and `missing` if they are
 * not.
 */
async function loadRollEntry(visit: Visit) {
  const { title, href, row } = await loadProposalSubject(visit);
  const { person = '' } = visit.params;
  const name = visit.nameOf(person) ?? notFound('person', person);
  const says: ObjectionKind = (await loadOpenRoll(visit, row)).includes(person) ? 'not-entitled' : 'missing';
  const details = <p class="big">{visit.words.polling.roll.says[says]({ name })}</p>;
  return { title, href: visit.viewer.member ? objectionsPath(row.key) : href, says, details };
}

async function loadObjection(visit: Visit) {
  assertMembersOnly(visit.viewer);
  const { title, row } = await loadProposalSubject(visit);
  const objection = (await loadOpenRoll(visit, row)).objections.find(({ id }) => id === visit.params['objection']);
  if (!objection) throw objectionRejections.NoSuchObjection();
  const details = (
    <section class="procedure lead">
      <ObjectionText visit={visit} objection={objection} />
    </section>
  );
  return { title, href: objectionsPath(row.key), objection, details };
}

export const openRollForm = commandForm(LayOpenRoll, {
  path: 'proposals/:proposal/provisional-roll/opening',
  subject: loadProposalSubject,
  text: (words) => words.polling.roll.open,
  next: ({ proposal }) => objectionsPath(proposal),
});

export const objectionForm = commandForm(ObjectToRoll, {
  path: 'proposals/:proposal/provisional-roll/:person/objection',
  subject: loadRollEntry,
  hidden: ({ says }: Awaited<ReturnType<typeof loadRollEntry>>) => ({ says }),
  text: (words) => words.polling.roll.object,
  sample: () => ({ grounds: '-' }),
});

export const findingForm = commandForm(FindOnObjection, {
  path: 'proposals/:proposal/objections/:objection/findings',
  subject: loadObjection,
  text: (words) => words.polling.roll.find,
  // The dry run must use a finding that this steward has not just given, because repeating a finding is refused.
  sample: ({ objection: { findings } }, { viewer }) => {
    const own = findings.findLast(({ steward }) => steward === viewer.person);
    return { finding: own?.finding === 'upheld' ? 'rejected' : 'upheld', reason: '-' } as const;
  },
});
