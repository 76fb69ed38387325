// The request body that a keeper's phone sends for one yard entry: an intake, an offer or an acceptance.
import { PickType } from '@nestjs/mapped-types';
import { ArrayMaxSize, IsArray, IsBoolean, IsObject, IsUUID, IsString } from 'class-validator';
import { OpenMatter } from '#custody/intake/intake.commands.ts';
import { IsText, Optional } from '#validation';
import type { Draft } from './screens/index.ts';

export class SentEntry
  extends PickType(OpenMatter, ['kind', 'material', 'quantity', 'party', 'occurredAt'] as const)
  implements Draft
{
  /** The keeper who made the entry. On a shared phone, somebody else may be signed in by now. */
  @IsUUID()
  readonly keeper!: string;

  /** The people from whom the keeper took the entry over. They may have sent it already. */
  @Optional()
  @IsArray()
  @ArrayMaxSize(10)
  @IsUUID(undefined, { each: true })
  readonly earlierKeepers?: readonly string[];

  @Optional()
  @IsText(64)
  readonly lot?: string;

  @Optional()
  @IsText(200)
  readonly newPlace?: string;

  /** Validated only when the material is added, so that a mistake refuses just this entry. */
  @Optional()
  @IsObject()
  readonly newMaterial?: { readonly name: string; readonly wasteCode?: string };

  @Optional()
  @IsText(200)
  readonly newParty?: string;

  @Optional()
  @IsBoolean()
  readonly isOnline?: boolean;

  @Optional()
  @IsText(100)
  readonly meant?: string;

  @Optional()
  @IsText(40)
  readonly when?: string;

  @Optional()
  @IsBoolean()
  readonly hasMoved?: boolean;

  @Optional()
  @IsText(40)
  readonly leftWhen?: string;

  @Optional()
  @IsString()
  readonly explanation?: string;

  @IsObject()
  readonly body!: Readonly<Record<string, unknown>>;
}
