// Three things to try, on the example's front page.
import type { VNode } from 'preact';
import { protocolStatusView } from '#governance';
import { maySee } from '#kernel';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

// These are in the story, and the example's test follows each link.
const COPPER = 'Copper stays here';
const PROTOCOL = '/protocols/waste-sovereignty';
const CARNIVAL = { inside: '/defence?asOf=2147-09-16T23:00:00Z', outside: '/dashboard?asOf=2147-09-19T12:00:00Z' };

export async function renderThingsToTry(visit: Visit): Promise<VNode | null> {
  if (visit.isPast) return null;
  const { title, vote, protocol, replay } = visit.words.example.toTry;
  const { proposal } = await visit.read(protocolStatusView);
  const copper = proposal.find({ text: COPPER }).rows.find((one) => one.title === COPPER);
  return (
    <Section id="try" title={title}>
      <List>
        {copper && <ListItem {...vote} href={`/proposals/${copper.key}`} />}
        <ListItem {...protocol} href={PROTOCOL} />
        <ListItem {...replay} href={maySee(visit.viewer, ['community']) ? CARNIVAL.inside : CARNIVAL.outside} />
      </List>
    </Section>
  );
}
