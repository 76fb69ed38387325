// The command for adding photos to an accepted load.
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray } from 'class-validator';
import { Doc, IsSha256 } from '#validation';
import { OnOffer } from '../lots/lot.commands.ts';
import { MAX_PHOTOS } from './rejections.ts';

export class AddArrivalPhotos extends OnOffer {
  @Doc('SHA-256 hashes of photos uploaded with `POST /evidence`.')
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(MAX_PHOTOS)
  @ArrayUnique()
  @IsSha256({ each: true })
  readonly evidence!: readonly string[];
}
