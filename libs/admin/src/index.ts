export { FaultsService } from './faults-service.js';
export { LeadershipService } from './leadership-service.js';
export { MembershipService } from './membership-service.js';
