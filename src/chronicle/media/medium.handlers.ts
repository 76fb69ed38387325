import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { isWithdrawalCode } from './addresses.ts';
import { mediumStream } from './media.events.ts';
import { AddMedium, DescribeMedium, WithdrawMedium } from './medium.commands.ts';
import { mediumDecider, withdrawMediumDecider } from './medium.ts';
import { loadWritingRights } from './writers.ts';

const streamForCommand = ({ medium }: { readonly medium: string }): string => mediumStream(medium);
const loadWriterContext = (_: object, load: Load, act: Act) => loadWritingRights(load, act);

@CommandHandler(AddMedium)
export class AddMediumHandler extends DeciderHandler(mediumDecider, AddMedium, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(DescribeMedium)
export class DescribeMediumHandler extends DeciderHandler(mediumDecider, DescribeMedium, {
  stream: streamForCommand,
  context: loadWriterContext,
}) {}

@CommandHandler(WithdrawMedium)
export class WithdrawMediumHandler extends DeciderHandler(withdrawMediumDecider, WithdrawMedium, {
  stream: streamForCommand,
  context: ({ medium, code }, load) => ({ hasLink: isWithdrawalCode(load, medium, code) }),
}) {}
