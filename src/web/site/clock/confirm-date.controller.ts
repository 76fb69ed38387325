// Confirms that the town really was off for as long as the clock says. After a gap, anybody who is signed in may. A
// clock that is in doubt needs a steward.
import { Controller, Inject, Optional } from '@nestjs/common';
import { IsOptional, Matches } from 'class-validator';
import {
  ClockConfirmation,
  Command,
  CONFIRM_DATE_PATH,
  edgeRejections,
  EvenWhenLocked,
  Public,
  SeeOther,
  type Html,
} from '#http';
import { dayOf, defineRejections, msOf, type Day } from '#kernel';
import { IsDay } from '#validation';
import { Pages } from '#web/pages.ts';
import { Form, Page, VisitingEvenWithoutViews } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { describeClockDoubtPage } from './clock-doubt.page.tsx';
import { describeDateCheckPage, mayAnswerDateCheck } from './date-check.tsx';

const rejections = defineRejections({
  DateDiffersFromClock: [
    422,
    'this is not the date that the service’s clock shows',
    'If you typed today’s date, the clock is wrong. Ask whoever runs the service to set it.',
  ],
});

class ConfirmDate {
  @IsDay()
  readonly today!: Day;

  @IsOptional()
  @Matches(/^\/(?!\/)[\w./%-]*$/)
  readonly to?: string;
}

@Controller()
export class ConfirmDatePages {
  constructor(
    private readonly pages: Pages,
    @Optional() @Inject(ClockConfirmation) private readonly clock?: ClockConfirmation,
  ) {}

  @Page(CONFIRM_DATE_PATH)
  async waiting(@VisitingEvenWithoutViews() visit: Visit): Promise<Html | SeeOther> {
    const gap = this.clock?.gap();
    if (gap) return this.pages.show(visit, describeDateCheckPage({ visit, gap }, undefined));
    const doubt = this.clock?.doubt();
    return doubt ? this.pages.show(visit, describeClockDoubtPage(visit, doubt)) : new SeeOther('/');
  }

  @Form(CONFIRM_DATE_PATH, 'waiting')
  @Public()
  @EvenWhenLocked()
  confirm(@Command(ConfirmDate) { today, to = '/' }: ConfirmDate, @VisitingEvenWithoutViews() visit: Visit): SeeOther {
    const doubt = this.clock?.doubt();
    if (!mayAnswerDateCheck(visit)) throw edgeRejections.TokenRequired();
    if (doubt && !visit.viewer.roles.includes('steward')) throw edgeRejections.RoleRequired({ roles: ['steward'] });
    const unsettled = doubt ?? this.clock?.gap();
    if (!unsettled) return new SeeOther(to);
    if (today !== dayOf(msOf(unsettled.now), visit.say.timeZone)) throw rejections.DateDiffersFromClock();
    this.clock?.confirm();
    return new SeeOther(to);
  }
}
