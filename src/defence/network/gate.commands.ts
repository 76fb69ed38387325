import { IsBoolean, IsUUID } from 'class-validator';
import { Doc } from '#validation';

export class MarkGate {
  @Doc('The place’s id.')
  @IsUUID()
  readonly place!: string;

  @Doc('Whether material enters and leaves the community at this place.')
  @IsBoolean()
  readonly gate!: boolean;
}
