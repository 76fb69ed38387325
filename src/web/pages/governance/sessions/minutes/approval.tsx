// What a session starts with: the earlier minutes, their approval, the objections to them, and what is still to do.
import { hasLeft } from '#community';
import { seesDecision } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import {
  listAgreements,
  minutesBefore,
  textOf,
  toObjection,
  type AgreementRow,
  type EarlierMinutes,
  type ObjectionRow,
} from '#governance/sessions/minutes/minutes.queries.ts';
import { termsOf } from '#governance/sessions/minutes/minutes.rows.ts';
import { heldAtOf } from '#governance/sessions/minutes/text.ts';
import { describeObjections } from '#governance/sessions/paper/outcomes.ts';
import { describeShortfalls } from '#governance/sessions/paper/paper.ts';
import type { SessionRow, SessionTables } from '#governance/sessions/sessions.queries.ts';
import { describeTask } from './agreed.tsx';
import { approvalPath, assessApproval, type Approver } from './approvable.ts';
import { Lines, voiceOf } from './lines.tsx';

const MAX_TO_DO = 30;
/** For each earlier meeting. */
const MAX_OBJECTIONS = 10;

interface Props {
  readonly visit: Visit;
  readonly tables: SessionTables;
}

export const mayTick = ({ viewer, isPast }: Visit, { who }: AgreementRow): boolean =>
  !isPast && viewer.member && (who === viewer.person || viewer.roles.includes('steward'));

export function ApprovalStatus({ visit, tables, session }: Props & { readonly session: string }) {
  const words = visit.words.minutes.approval;
  const { approvedIn, approvedBy, approvalLacks } = tables.minutes.require(session);
  if (approvedIn === null || approvedBy === null) return <p>{words.waits}</p>;
  const day = visit.say.day(heldAtOf(textOf(tables, approvedIn)));
  return (
    <>
      <p>{words.done({ day, name: visit.name(approvedBy) })}</p>
      <Lines visit={visit} session={session} lines={describeShortfalls(voiceOf(visit), approvalLacks)} />
    </>
  );
}

type LastTimeProps = Props & Approver;

/** The link to the form that confirms the approval, or why the reader cannot. */
function Approval({ minutes, ...approver }: Approver & Pick<EarlierMinutes, 'minutes'>) {
  const {
    refusals,
    minutes: { approval: words },
  } = approver.visit.words;
  const offer = assessApproval(approver, minutes);
  if (!offer) return null;
  if (offer !== 'offered')
    return <p class="soft no-print">{offer === 'VoteStillWaits' ? refusals(offer) : words[offer]}</p>;
  return (
    <ButtonLink variant="secondary" class="no-print" href={approvalPath(minutes.key, approver.row.key)}>
      {words.act}
    </ButtonLink>
  );
}

interface ObjectionsProps extends Props {
  readonly session: string;
  readonly objections: readonly ObjectionRow[];
  /** Leaves out the button that withdraws one, which cannot stand inside another form. */
  readonly isReadOnly?: boolean;
}

/** The objections to one meeting's minutes, each under the agreement that it is about. */
export function ObjectionsTo({ visit, tables, session, objections, isReadOnly = false }: ObjectionsProps) {
  const voice = voiceOf(visit);
  const { agreements } = tables.text.require(session).text;
  const byAgreement = Map.groupBy(objections, ({ agreement }) => agreement);
  return (
    <>
      {[...byAgreement].map(([id, own]) => (
        <>
          {id !== null && <UserText>{agreements.find(({ agreement }) => agreement === id)?.terms.text}</UserText>}
          <Lines
            visit={visit}
            session={session}
            lines={describeObjections(voice, own.map(toObjection))}
            isReadOnly={isReadOnly}
          />
        </>
      ))}
    </>
  );
}

/** Whoever has left would be heard at every meeting for ever, so their objections stay only beside the text. */
function StandingObjections({ visit, tables, row }: LastTimeProps) {
  const standing = [...tables.objection.scan()]
    .filter(({ session, by }) => tables.session.require(session).beginsAt < row.beginsAt && !hasLeft(visit.people, by))
    .filter(({ session, agreement }) => seesDecision(visit.viewer, session, agreement ?? undefined))
    .toReversed();
  if (standing.length === 0) return null;
  const words = visit.words.minutes.object;
  return (
    <Section title={words.standing}>
      <ul class="news">
        {[...Map.groupBy(standing, ({ session }) => session)].map(([session, all]) => (
          <li>
            <MinutesLink visit={visit} row={tables.session.require(session)} />
            <ObjectionsTo visit={visit} tables={tables} session={session} objections={all.slice(0, MAX_OBJECTIONS)} />
            {all.length > MAX_OBJECTIONS && <p>{words.more({ count: all.length - MAX_OBJECTIONS })}</p>}
          </li>
        ))}
      </ul>
    </Section>
  );
}

const MinutesLink = ({ visit, row }: { readonly visit: Visit; readonly row: SessionRow }) => (
  <a href={visit.to(`/sessions/${row.key}/minutes`)}>
    {row.title}, {visit.say.day(row.beginsAt)}
  </a>
);

function EarlierMinutesList({ list, ...props }: LastTimeProps & { readonly list: readonly EarlierMinutes[] }) {
  const { visit, tables } = props;
  return (
    <ul class="news last-time">
      {list.map(({ row, minutes }) => (
        <li>
          <MinutesLink visit={visit} row={row} />
          {minutes.state === 'approved' && <ApprovalStatus visit={visit} tables={tables} session={row.key} />}
          <Approval {...props} minutes={minutes} />
        </li>
      ))}
    </ul>
  );
}

export function LastTime(props: LastTimeProps) {
  const { visit, tables, row } = props;
  const { lastTime: words, all } = visit.words.minutes;
  const [last, ...older] = minutesBefore(tables, row, visit.community?.rules).filter((one) =>
    seesDecision(visit.viewer, one.row.key),
  );
  const page = listAgreements(tables, visit.viewer, { state: 'to-do', order: 'oldest', limit: MAX_TO_DO });
  const toDo = page.rows.filter(({ session }) => session !== row.key);
  return (
    <>
      {last && (
        <Section title={words.title}>
          <EarlierMinutesList {...props} list={[last]} />
          {older.length > 0 && (
            <details class="reply no-print" open={older.some(({ minutes }) => minutes.state === 'approved')}>
              <summary>{words.older({ count: older.length })}</summary>
              <EarlierMinutesList {...props} list={older} />
            </details>
          )}
        </Section>
      )}
      <StandingObjections {...props} />
      {toDo.length > 0 && (
        <Section title={words.toDo} id="to-do">
          <List>
            {toDo.map((one) => (
              <ListItem
                title={one.text}
                href={visit.to(`/agreements/${one.key}`)}
                detail={describeTask(visit, termsOf(one))}
              >
                {mayTick(visit, one) && (
                  <ActionButton
                    action={`/agreements/${one.key}/done`}
                    values={{ 'done:boolean': 'true', back: row.key }}
                    variant="secondary"
                    class="no-print"
                  >
                    {visit.words.minutes.tick}
                    <span class="unseen">: {one.text}</span>
                  </ActionButton>
                )}
              </ListItem>
            ))}
          </List>
          {page.next !== undefined && <a href={visit.to('/agreements?state=to-do')}>{all.link}</a>}
        </Section>
      )}
    </>
  );
}
