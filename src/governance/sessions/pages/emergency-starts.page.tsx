// What an emergency meeting can decide, each with the way to its short form.
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { newProposalPath } from '../../enactment/pages/guardian.ts';
import { openSheet } from '../../proposals/pages/proposing/sheets.ts';
import { whyNothingToPropose } from '../../proposals/pages/proposing/subjects.fields.tsx';
import { URGENT, URGENT_KINDS } from '../../proposals/pages/proposing/urgent.ts';
import { isDecidableInEmergency } from '../possible.ts';

const MAX_SEARCHED = 40;

export async function renderEmergencyStarts(visit: Visit) {
  const sheet = await openSheet(visit);
  const { urgent, starts } = sheet.words;
  const { governance } = sheet.choices;
  const waiting = governance.proposal
    .list({ where: { state: 'submitted' }, order: 'newest', limit: MAX_SEARCHED })
    .rows.filter((row) => isDecidableInEmergency(governance, row));
  return (
    <div class="lead">
      {waiting.length > 0 && (
        <Section title={urgent.waiting}>
          <List>
            {waiting.map(({ key, title, proposer }) => (
              <ListItem
                title={title}
                href={`/proposals/${key}`}
                detail={visit.words.decisions.by({ name: visit.name(proposer) })}
              />
            ))}
          </List>
        </Section>
      )}
      <Section title={urgent.question}>
        <List>
          {URGENT_KINDS.filter((kind) => !whyNothingToPropose(sheet, kind)).map((kind) => {
            const [title, detail] = kind === 'adopt-protocol' ? urgent.protocol : starts[kind];
            return <ListItem title={title} href={newProposalPath({ kind, [URGENT]: 'true' })} detail={detail} />;
          })}
        </List>
      </Section>
    </div>
  );
}
