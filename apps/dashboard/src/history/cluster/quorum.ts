export {
  type Electorate,
  isQuorum,
  type Majority,
  majorityOf,
  spareVoters,
} from '@quorate/contract';
