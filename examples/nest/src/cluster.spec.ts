import { Controller, Get } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { RaftModule, RaftService } from 'quorate/nest';

@Controller('cluster')
class ClusterController {
  constructor(private readonly raft: RaftService) {}

  @Get('role')
  role() {
    return this.raft.node.status.role;
  }
}

test('a single replica reports that it is the leader', async () => {
  const module = await Test.createTestingModule({
    imports: [RaftModule.forTest()],
    controllers: [ClusterController],
  }).compile();
  await module.get(RaftService).ready();
  expect(module.get(ClusterController).role()).toBe('leader');
  await module.close();
});
