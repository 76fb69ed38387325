// The two pages of a call for help: the public one behind its link, and the members' one with its pledges.
import type { ComponentChildren } from 'preact';
import type { Board, CallDetails, PledgeRow } from '#defence/calls-for-help';
import { isOrganiser } from '#defence/gatherings';
import { PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText, UserTitle } from '#web/kit/written.tsx';
import { ShareableLink } from '#web/pages/community/people/link.tsx';
import type { Visit } from '#web/visit.ts';
import { NeedList } from './needs.tsx';
import type { CauseDetails } from './occasions.ts';
import { OwnPledges, PledgeForm, PledgeErrorSummary, type OwnPledge } from './pledge.form.tsx';
import { describePledge, describePledgeState } from './wording.ts';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';

interface BoardProps {
  readonly visit: Visit;
  readonly board: Board;
  /** The path of the secret link that is shared with helpers. */
  readonly link: string;
  readonly own: readonly OwnPledge[];
  readonly cause: CauseDetails | undefined;
}

interface Parts {
  readonly above?: ComponentChildren;
  readonly below?: ComponentChildren;
  readonly actions?: ComponentChildren;
  readonly form: ComponentChildren;
}

function ShareCallSection({ visit, board, link }: BoardProps) {
  const { share } = visit.words.callsForHelp;
  if (board.state === 'ended' || visit.isPast) return null;
  return (
    <Section class="share" title={share.title}>
      <ShareableLink visit={visit} url={visit.origin + link} label={share.code} subject={board.title} how={share.how} />
    </Section>
  );
}

function CallPageLayout({ above, below, actions, form, ...props }: BoardProps & Parts) {
  const { visit, board } = props;
  const words = visit.words.callsForHelp;
  const hasEnded = board.state === 'ended';
  return (
    <div class="help">
      {above}
      <Headline
        detail={
          hasEnded ? board.where : words.whereAndWhen({ where: board.where, until: visit.formatDeadline(board.until) })
        }
        actions={actions}
      >
        <b>
          <UserTitle>{board.title}</UserTitle>
        </b>
      </Headline>
      {board.message !== null && <UserText class="message">{board.message}</UserText>}
      {board.state !== 'open' && (
        <p class={`call-state ${board.state}`}>
          {props.cause?.isCancelled && `${visit.words.gatherings.isCancelled} `}
          {words.states[board.state]}
        </p>
      )}
      <PledgeErrorSummary visit={visit} />
      <div class="two">
        <div>
          <OwnPledges {...props} />
          <Section class="all-needs" title={hasEnded ? words.wasNeeded : words.needed}>
            <NeedList visit={visit} board={board} />
          </Section>
          {below}
        </div>
        <div>
          {form}
          <ShareCallSection {...props} />
        </div>
      </div>
    </div>
  );
}

/** The page that a call's shared link opens. Members see the same as outsiders, plus a link to the members' page. */
export function PublicCallPage(props: BoardProps) {
  const { visit, link } = props;
  const members = visit.viewer.member && (
    <p class="when">
      <a href={visit.to(`/calls-for-help/${visit.params['call']}`)}>{visit.words.callsForHelp.membersPage}</a>
    </p>
  );
  // Somebody who is asked whether they still come would otherwise answer with a second pledge.
  const isAsked = props.own.some(({ pledge }) => pledge.state === 'unconfirmed');
  const form = !isAsked && <PledgeForm {...props} action={`${link}/pledges`} />;
  return <CallPageLayout {...props} above={members} form={form} />;
}

interface CallProps extends BoardProps {
  readonly board: CallDetails;
  readonly pledges: readonly PledgeRow[];
  /** The pledges that fell open because their helpers left the community. */
  readonly released: readonly PledgeRow[];
  /** The path of a pledge's own page. */
  readonly pathOf: (pledge: PledgeRow) => string;
}

export const pledgerName = (visit: Visit, { by, name }: PledgeRow): string =>
  (name === null ? undefined : visit.open(name)) ?? visit.nameNotingIfLeft(by ?? '', visit.capitalisedName(by ?? ''));

function PledgeActions({
  visit,
  board,
  pledge,
  pathOf,
}: Pick<CallProps, 'visit' | 'board' | 'pathOf'> & { readonly pledge: PledgeRow }) {
  const { pledges: words } = visit.words.callsForHelp;
  const path = `/calls-for-help/${board.key}/pledges/${pledge.key}`;
  const remove = <a href={`${path}/removal`}>{words.remove}</a>;
  if (pledge.state === 'here') return <p class="acts">{remove}</p>;
  return (
    <>
      {pledge.state === 'unconfirmed' && board.state !== 'ended' && (
        <ActionButton class="acts" action={`${pathOf(pledge)}/confirmation`} variant="secondary">
          {words.stillComes}
        </ActionButton>
      )}
      <PostForm class="acts" action={`${path}/arrival`}>
        <input class="f" type="number" name="amount:number" min={1} value={pledge.amount} aria-label={words.came} />
        <button class="btn line">{words.arrived}</button>
        {remove}
      </PostForm>
    </>
  );
}

/** Lists a call's pledges, starting with those that have not yet arrived. */
function PledgesSection({
  visit,
  board,
  pledges,
  released,
  organises,
  pathOf,
}: CallProps & { readonly organises: boolean }) {
  const { pledges: words } = visit.words.callsForHelp;
  const hasEnded = board.state === 'ended';
  const arrivalSortKey = ({ state }: PledgeRow): number => Number(state === 'here');
  const ordered = pledges.toSorted((a, b) => arrivalSortKey(a) - arrivalSortKey(b) || a.dueAt.localeCompare(b.dueAt));
  return (
    <Section class="pledges no-print" id="pledges" title={hasEnded ? words.afterwards : words.title}>
      <ul class="news">
        {ordered.map((pledge) => (
          <li>
            <b>{pledgerName(visit, pledge)}</b> · {describePledge(visit, board, pledge)}
            <span class={hasEnded ? undefined : pledge.state}>{describePledgeState(visit, board, pledge)}</span>
            {organises && <PledgeActions visit={visit} board={board} pledge={pledge} pathOf={pathOf} />}
          </li>
        ))}
        {released.map((pledge) => (
          <li>
            <b>{pledgerName(visit, pledge)}</b> · {describePledge(visit, board, pledge)}
            <span>{words.released}</span>
          </li>
        ))}
      </ul>
      {!organises && <p class="soft small">{words.whoCan({ name: visit.capitalisedName(board.by) })}</p>}
    </Section>
  );
}

export function CallPage(props: CallProps) {
  const { visit, board, cause } = props;
  const organises = isOrganiser(visit.viewer, board) && !visit.isPast;
  const above = cause && (
    <p class="when no-print">
      <a href={visit.to(cause.href)}>{cause.title}</a>
    </p>
  );
  const { change, end } = visit.words.callsForHelp;
  const actions = organises && board.endedAt === null && (
    <More visit={visit}>
      <a href={`/calls-for-help/${board.key}/change`}>{change.title}</a>
      {board.state !== 'ended' && <a href={`/calls-for-help/${board.key}/end`}>{end.title}</a>}
    </More>
  );
  const form = <PledgeForm {...props} action={`/calls-for-help/${board.key}/pledges`} forOthers={organises} />;
  return (
    <CallPageLayout
      {...props}
      above={above}
      actions={actions}
      form={form}
      below={props.pledges.length + props.released.length > 0 && <PledgesSection {...props} organises={organises} />}
    />
  );
}
