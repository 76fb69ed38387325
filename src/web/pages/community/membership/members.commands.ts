// The form that admits several applicants at once. It is split into one AdmitMember command per person.
import { ArrayMaxSize, ArrayNotEmpty, ArrayUnique, IsUUID } from 'class-validator';

export class AdmitSeveral {
  @ArrayNotEmpty()
  @ArrayMaxSize(200)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly persons!: readonly string[];
}
