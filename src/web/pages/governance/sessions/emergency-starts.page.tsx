// What an emergency meeting can decide, each with the way to its short form.
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { newProposalPath } from '../proposals/proposing/links.ts';
import { openSheet } from '../proposals/proposing/sheets.ts';
import { whyNothingToPropose } from '../proposals/proposing/subjects.fields.tsx';
import { URGENT, URGENT_KINDS } from '../proposals/proposing/urgent.ts';

export async function renderEmergencyStarts(visit: Visit) {
  const sheet = await openSheet(visit);
  const { urgent, starts } = sheet.words;
  return (
    <Section class="lead" title={urgent.question}>
      <List>
        {URGENT_KINDS.filter((kind) => !whyNothingToPropose(sheet, kind)).map((kind) => {
          const [title, detail] = kind === 'adopt-protocol' ? urgent.protocol : starts[kind];
          return <ListItem title={title} href={newProposalPath({ kind, [URGENT]: 'true' })} detail={detail} />;
        })}
      </List>
    </Section>
  );
}
