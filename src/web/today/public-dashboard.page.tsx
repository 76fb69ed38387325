// The dashboard and the wall for readers who are not members.
import { seesAllDecisions } from '#kernel';
import { shortenToExcerpt } from '../kit/excerpt.ts';
import { Headline } from '../kit/headline.tsx';
import { List, ListItem } from '../kit/list.tsx';
import { Phrase } from '../kit/phrase.tsx';
import { Section } from '../kit/section.tsx';
import { UserText } from '../kit/written.tsx';
import type { Visit } from '../visit.ts';
import { Columns } from './columns.page.tsx';
import { Clocks, Results, WallClock } from './dashboard.page.tsx';
import type { PublicShown } from './public-dashboard.ts';

const MOST_ON_WALL = 3;

interface Props {
  readonly visit: Visit;
  readonly shown: PublicShown;
  readonly isWall: boolean;
}

function InForce({ visit, shown, isWall }: Props) {
  const { today } = visit.words;
  return (
    <Section title={today.inForce}>
      <List>
        {shown.inForce.slice(0, isWall ? MOST_ON_WALL : undefined).map(({ protocol, title, enactedAt }) => (
          <ListItem
            title={title}
            href={isWall ? undefined : visit.to(`/protocols/${protocol}`)}
            detail={today.since({ day: visit.say.day(enactedAt) })}
          />
        ))}
      </List>
    </Section>
  );
}

function OpenVotes({ visit, shown, isWall }: Props) {
  const { today } = visit.words;
  return (
    <Section title={today.upForVote}>
      <List>
        {shown.votes.map(({ proposal, title, closesAt }) => (
          <ListItem
            title={title}
            href={isWall ? undefined : visit.to(`/proposals/${proposal}`)}
            detail={today.closes({ when: visit.formatDeadline(closesAt) })}
          />
        ))}
      </List>
    </Section>
  );
}

export function PublicDashboard(props: Props) {
  const { visit, shown, isWall } = props;
  const { today, people } = visit.words;
  const { name = '', charterText = '' } = visit.community ?? {};
  const hasResults = seesAllDecisions(visit.viewer) && shown.decided.length > 0;
  const inForce = shown.inForce.length > 0 && <InForce {...props} />;
  return (
    <>
      {isWall ? (
        <>
          <WallClock visit={visit} />
          <h1>
            <Phrase of={today.whatItIs({ name })} />
          </h1>
          <UserText class="big quote">{people.said({ text: shortenToExcerpt(charterText, 320) })}</UserText>
        </>
      ) : (
        <Headline detail={today.membersSeeMore}>
          <Phrase of={today.publicHeadline({ name, isEmpty: shown.inForce.length === 0 && !hasResults })} />
        </Headline>
      )}
      <Columns
        main={[hasResults && <Results visit={visit} decided={shown.decided} isWall={isWall} />, !isWall && inForce]}
        side={[
          shown.votes.length > 0 && <OpenVotes {...props} />,
          shown.clocks.length > 0 && <Clocks visit={visit} clocks={shown.clocks} isWall={isWall} />,
        ]}
      />
      {isWall && inForce}
    </>
  );
}
