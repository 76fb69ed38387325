// Commands that pages send.
export { DescribeMedium, WithdrawMedium } from '../medium.commands.ts';
