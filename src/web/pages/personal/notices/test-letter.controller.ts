// Lets a steward email themselves to test delivery. The email is sent at once, so that the page can show the mail
// server's response.
import { Controller, Req } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { randomUUID } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { readCommunity, communityView, pickNoticeLanguage, assertSteward } from '#community';
import { callerOf, ForLinkedPersons, HourlyLimits, Post, Secrets, SeeOther, Views, type Html } from '#http';
import { readOwnNotices, noticesView, composeTestEmail, testLetterRejections } from '#personal/notices';
import { MailUnavailable, type Delivery } from '#runtime';
import { Form } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { MyPages } from '../my-page/my-page.controller.ts';

const TESTS_PER_HOUR = 10;

@Controller()
export class TestLetters {
  constructor(
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly post: Post,
    private readonly limits: HourlyLimits,
    private readonly modules: ModuleRef,
  ) {}

  /** @throws Rejection StewardRequired, NoAddressToTest, LetterNotTaken */
  @Form('my-page/test-letter', 'letters')
  @ForLinkedPersons()
  async send(@Req() request: FastifyRequest): Promise<SeeOther> {
    const { viewer } = callerOf(request);
    assertSteward(viewer);
    const [{ tables: notices }, { tables: people }] = await Promise.all([
      this.views.read(noticesView),
      this.views.read(communityView),
    ]);
    const { address, awaiting, language } = readOwnNotices(notices, this.secrets, viewer.person);
    const to = address ?? awaiting?.address;
    if (to === undefined) throw testLetterRejections.NoAddressToTest();
    this.limits.take('test letter', request, TESTS_PER_HOUR);
    const community = readCommunity(people);
    const spoken = pickNoticeLanguage(language, community?.language ?? null);
    const delivery = await this.post
      .send({ id: `test-${randomUUID()}`, to, language: spoken, ...composeTestEmail(spoken, community?.name ?? '') })
      .catch(deferIfMailUnavailable);
    if (delivery.outcome !== 'sent') throw testLetterRejections.LetterNotTaken({ cause: delivery.cause });
    return new SeeOther('/my-page/notices?tested#test');
  }

  /** Renders the email settings page, which holds the form. It is shown again if the test is rejected. */
  letters(visit: Visit): Promise<Html | SeeOther> {
    return this.modules.get(MyPages, { strict: false }).letters(visit);
  }
}

function deferIfMailUnavailable(error: unknown): Exclude<Delivery, { outcome: 'sent' }> {
  if (!(error instanceof MailUnavailable)) throw error;
  return { outcome: 'deferred', cause: error.message };
}
