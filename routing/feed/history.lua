-- Prepended to the scripts that write the history of numbers; history.go has the format.

local HISTORY_BYTES = 16384 -- of one number
local DELETED_KEPT = 4096   -- deletions per partition whose history is kept

-- trim_history drops the oldest entries beyond HISTORY_BYTES, but never the newest.
local function trim_history(text)
  while #text > HISTORY_BYTES do
    local cut = string.find(text, '\n', 1, true)
    if not cut or cut == #text then break end
    text = string.sub(text, cut + 1)
  end
  return text
end

-- retire_history queues the history of a number that was deleted at revision. It drops that of the
-- oldest deletion in the queue, unless that number has been written since.
local function retire_history(history, number, revision)
  local queue = history .. '_deleted'
  local length = redis.pcall('RPUSH', queue, number .. ' ' .. revision)
  if type(length) ~= 'number' or length <= DELETED_KEPT then return end
  local oldest, deleted_at = string.match(redis.call('LRANGE', queue, 0, 0)[1], '^(%S*) ?(.*)$')
  redis.call('LTRIM', queue, 1, -1)
  local last
  for at in string.gmatch(redis.call('HGET', history, oldest) or '', '(%d+)[^\n]*\n') do last = at end
  if last == deleted_at then redis.call('HDEL', history, oldest) end
end

