// The query of a list that can be limited to a period.
import { IntersectionType } from '@nestjs/mapped-types';
import { Paging, PeriodQuery } from '#http';
import { DocsFrom } from '#validation';

@DocsFrom(Paging, PeriodQuery)
export class DatedListing extends IntersectionType(Paging, PeriodQuery) {}
