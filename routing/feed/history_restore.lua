-- Prepends the entries of a backup that are older than those in Redis to the history of a number.
--
-- KEYS  1 history
-- ARGV  1 public_number  2 its entries
--
-- Returns how many entries were added.

local current = redis.call('HGET', KEYS[1], ARGV[1]) or ''
local first = tonumber(string.match(current, '^%d+')) or math.huge
local older, last, outcome = {}, nil, nil
for line, revision, letter in string.gmatch(ARGV[2], '((%d+)\t%d+\t(%a)[^\n]*\n)') do
  if tonumber(revision) < first then older[#older + 1], last, outcome = line, revision, letter end
end
local merged = trim_history(table.concat(older) .. current)
if #merged <= #current then return 0 end
redis.call('HSET', KEYS[1], ARGV[1], merged)
if current == '' and outcome == 'd' then retire_history(KEYS[1], ARGV[1], last) end
local _, added = string.gsub(string.sub(merged, 1, #merged - #current), '\n', '')
return added
