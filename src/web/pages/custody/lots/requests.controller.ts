// Routes for material requests: their outcomes, and the ones that await the reader's answer.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { DeclineRequest, WithdrawRequest } from '#custody/lots/request.commands.ts';
import {
  lotById,
  materialCustodyView,
  mayWithdrawRequest,
  requestById,
  listRequests,
  listOpenRequestsTo,
  transferById,
} from '#custody';
import { defenceLogView, listRefusedRequests } from '#defence/defence-log';
import { protocolStatusView } from '#governance';
import {
  Acting,
  Command,
  ForLinkedPersons,
  LogReader,
  notFound,
  SeeOther,
  createPositionTimeLookup,
  type Html,
} from '#http';
import { instantOf, isUuid } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadLotActions } from './actions.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { RequestPage, RequestsPage } from './requests.page.tsx';
import { withSpoilageWarning } from '../holds/spoilage.tsx';

const PAGE_SIZE = 10;
const REFUSED_PER_PAGE = 5;
/** The maximum number of open requests to count. */
const MAX_OPEN_REQUESTS = 100;

@Controller()
export class RequestPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly log: LogReader,
  ) {}

  @Page('requests')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query, isPast } = visit;
    const words = visit.words.materials.requests;
    const tables = await visit.read(materialCustodyView);
    const governance = await visit.read(protocolStatusView);
    const defence = await visit.read(defenceLogView);
    const party = isUuid(query['party'] ?? '') ? query['party'] : undefined;
    const isKnown = viewer.person !== undefined;
    const page = isKnown
      ? listRequests(tables, viewer, { party, limit: PAGE_SIZE, after: query['cursor'] || undefined })
      : { rows: [] };
    const barred = isKnown
      ? listRefusedRequests(defence, viewer, { party, limit: REFUSED_PER_PAGE, after: query['barred'] || undefined })
      : { rows: [] };
    const holders = isPast || !isKnown ? [] : [viewer.person, ...viewer.parties];
    const waiting = holders.flatMap((holder) => listOpenRequestsTo(tables, holder, MAX_OPEN_REQUESTS));
    const open = isKnown
      ? listRequests(tables, viewer, { party, limit: MAX_OPEN_REQUESTS }).rows.filter(({ state }) => state === 'open')
          .length
      : 0;
    const heading =
      waiting.length > 0
        ? words.waiting({ count: waiting.length })
        : words.open({ count: open, who: party === undefined ? undefined : visit.name(party) });
    const props = {
      visit,
      tables,
      governance,
      heading,
      waiting,
      party,
      rows: page.rows,
      next: page.next,
      barred: barred.rows,
      nextBarred: barred.next,
    };
    return this.pages.show(visit, { title: words.title, main: RequestsPage(props) });
  }

  @Page('requests/:request')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, people, now, isPast, params, words } = visit;
    const tables = await visit.read(materialCustodyView);
    const governance = await visit.read(protocolStatusView);
    if (viewer.person === undefined) assertMembersOnly(viewer);
    const id = params['request'] ?? '';
    const request = requestById(tables, viewer, id) ?? notFound('request', id);
    const back = mayWithdrawRequest({ viewer, people, governance, now }, request);
    const props = {
      visit,
      tables,
      governance,
      request,
      lot: request.lot === null ? undefined : lotById(tables, viewer, request.lot),
      actions: request.lot === null ? undefined : await loadLotActions(visit, tables, governance, request.lot),
      takesBack: !isPast && back.may ? back.as : undefined,
      refusal: await loadRuleRefusal(visit),
      since: instantOf(createPositionTimeLookup(this.log)(request.since)),
    };
    const marks = [{ at: request.since, time: props.since, title: words.materials.request.mark }];
    return this.pages.show(visit, {
      title: words.materials.requests.title,
      marks,
      main: await withSpoilageWarning(visit, props.lot ? [props.lot] : [], RequestPage(props)),
    });
  }

  @Form('requests/:request/refusal', 'one')
  @ForLinkedPersons()
  decline(@Command(DeclineRequest) command: DeclineRequest, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/requests/${command.request}`);
  }

  @Form('requests/:request/withdrawal', 'one')
  @ForLinkedPersons()
  withdraw(@Command(WithdrawRequest) command: WithdrawRequest, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/requests/${command.request}`);
  }

  /**
   * The target of email links. Redirects to the lot until the offer is accepted, then to the handover record. Anonymous
   * visitors are asked to sign in whether or not the offer exists.
   */
  @Page('transfers/:transfer')
  async transfer(@Visiting() visit: Visit): Promise<SeeOther> {
    if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
    const id = visit.params['transfer'] ?? '';
    const { lot, state } =
      transferById(await visit.read(materialCustodyView), visit.viewer, id) ?? notFound('transfer', id);
    return new SeeOther(visit.to(state === 'accepted' ? `/transfers/${id}/arrival` : `/lots/${lot}`));
  }
}
