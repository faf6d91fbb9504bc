-- A script for wrk. It reads requests from standard input before the measurement begins, and sends random ones.
-- Arguments: the method, and the content type if there is one. Each line is a path, a space, and the body.
local prepared = {}

function init(args)
  math.randomseed(os.time())
  for line in io.lines() do
    local space = line:find(" ", 1, true)
    local body = space < #line and line:sub(space + 1) or nil
    prepared[#prepared + 1] = wrk.format(args[1], line:sub(1, space - 1), { ["Content-Type"] = args[2] }, body)
  end
end

function request()
  return prepared[math.random(#prepared)]
end

function done(summary, latency)
  local e = summary.errors
  print(string.format('{"rate":%f,"p50":%f,"p99":%f,"errors":%d}',
    (summary.requests - e.status) * 1e6 / summary.duration,
    latency:percentile(50) / 1000, latency:percentile(99) / 1000,
    e.connect + e.read + e.write + e.status + e.timeout))
end
