// Renders responses that have no page of their own: rejections, plain data and spreadsheet downloads.
import { Injectable, Inject, Optional } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { SessionDocuments } from '#governance/sessions/documents.service.ts';
import {
  AccessGuard,
  BrowserPages,
  LogReader,
  phoneOf,
  recordedPositionOf,
  type Answer,
  type Html,
  type SheetFile,
  type SheetFormat,
  type WholeList,
  type Row,
  ClockConfirmation,
  isBrowserDownload,
  isSameOrigin,
  SeeOther,
  submittedFieldsOf,
} from '#http';
import type { Rejection } from '#kernel';
import { isLagging } from '#runtime';
import { describeCatchingUpPage } from '#web/catching-up.tsx';
import { Readable, titleOf } from './frame/readable.tsx';
import { asksToSignIn, Refused, titleOfRefusal, Kept } from '#web/refused.tsx';
import { Pages } from '#web/pages.ts';
import { exportAsCsv, exportAsWorkbook, findSheetSettings } from './spreadsheets/download.ts';
import { Visits } from '#web/visits.ts';
import { describePhoneRefusal } from '#web/pages/community/phones/refusal.ts';
import { describeClockDoubtPage } from './clock/clock-doubt.page.tsx';
import { describeDateCheckPage } from './clock/date-check.tsx';
import { type Visit } from '#web/visit.ts';

/** Refusals that can come before the guard has noted who is asking. */
const BEFORE_IDENTIFYING = new Set([
  'NoSuchRoute',
  'MethodNotAllowed',
  'NoSpreadsheet',
  'RoleRequired',
  'OperatorOnly',
]);

/** The guard has not checked where this form came from. What another site has sent is never offered to be sent again. */
function findOwnForm(visit: Visit, request: FastifyRequest) {
  const typed = submittedFieldsOf(request);
  const isKept = typed.length > 0 && isSameOrigin(request) && !visit.phone;
  return isKept ? { url: request.url, typed } : undefined;
}

/** The one download for which a program asks with `text/html`. */
const CASE_FILE = '/case-files/:kind/:id';

/** A redirect would lose what was typed into a form, and a program would save the sign-in page as its download. */
const isOpeningPage = ({ method, headers, raw, routeOptions }: FastifyRequest): boolean =>
  method === 'GET' && headers.authorization === undefined && !isBrowserDownload(raw) && routeOptions.url !== CASE_FILE;

@Injectable()
export class PlainPages extends BrowserPages {
  constructor(
    private readonly visits: Visits,
    private readonly pages: Pages,
    private readonly guard: AccessGuard,
    private readonly documents: SessionDocuments,
    private readonly log: LogReader,
    @Optional() @Inject(ClockConfirmation) private readonly clock?: ClockConfirmation,
  ) {
    super();
  }

  async refused(request: FastifyRequest, rejection: Rejection): Promise<Html | SeeOther> {
    const doubt = rejection.name === 'ClockUntrusted' ? this.clock?.doubt() : undefined;
    const gap = rejection.name === 'ClockUntrusted' ? this.clock?.gap() : undefined;
    if (doubt || gap || BEFORE_IDENTIFYING.has(rejection.name) || phoneOf(request))
      await this.guard.identifyForErrorPage(request);
    // Drop the query string before rendering the error page, because an invalid `asOf` in it may be what caused the
    // rejection.
    const visit = await this.visits.beginEvenWithoutViews(
      Object.assign(Object.create(request) as FastifyRequest, { query: {} }),
      rejection,
    );
    const form = findOwnForm(visit, request);
    if (doubt) return this.pages.show(visit, describeClockDoubtPage(visit, doubt, form && Kept({ visit, ...form })));
    if (gap) return this.pages.show(visit, describeDateCheckPage({ visit, gap }, form));
    const onPhone = describePhoneRefusal(visit, request, rejection, this.log);
    if (onPhone) return this.pages.show(visit, onPhone);
    if (isOpeningPage(request) && asksToSignIn(visit, rejection)) return new SeeOther(visit.signInPath);
    const progress = this.visits.rebuildProgress();
    const isRecorded = rejection.status >= 500 && recordedPositionOf(request) !== undefined;
    if (isRecorded || isLagging(rejection))
      return this.pages.show(visit, describeCatchingUpPage({ visit, progress }, request, rejection));
    return this.pages.show(visit, {
      title: titleOfRefusal(visit, request, rejection),
      main: Refused({ visit, request, rejection, isFormUnavailable: progress !== undefined }),
      status: rejection.status,
      // The button for news reloads the page, which would send the form again.
      follows: request.method === 'POST' ? 'none' : undefined,
    });
  }

  async readable(request: FastifyRequest, { body }: Answer): Promise<Html> {
    const visit = await this.visits.begin(request);
    return this.pages.show(visit, { title: titleOf(visit.path), main: Readable({ visit, body }) });
  }

  rowsIn(route: string, body: unknown): readonly Row[] | undefined {
    return findSheetSettings(route).rowsIn?.(body);
  }

  async sheet(request: FastifyRequest, format: SheetFormat, list: WholeList): Promise<SheetFile> {
    const visit = await this.visits.begin(request);
    return format === 'xlsx' ? exportAsWorkbook(visit, list, this.documents) : exportAsCsv(visit, list);
  }
}
