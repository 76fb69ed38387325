// A vote's figures, running or final, and what they mean.
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import type { Visit } from '#web/visit.ts';
import type { VoteStanding } from './proposal.ts';

export const VoteFigures = ({ visit, standing }: { readonly visit: Visit; readonly standing: VoteStanding }) => (
  <>
    {standing.count && <RollBarWithCounts visit={visit} vote={standing.count} verdict={standing.verdict} />}
    {standing.places && (
      <List>
        {standing.places.map(({ title, figures, isChosen }) => (
          <ListItem title={isChosen ? <b>{title}</b> : title} detail={figures}>
            {isChosen && <Badge tone="good">{visit.words.decisions.chosen}</Badge>}
          </ListItem>
        ))}
      </List>
    )}
    {[standing.sentences, standing.sources ?? []].map((some) => some.length > 0 && <p>{some.join(' ')}</p>)}
  </>
);
