-- Puts the journal of a backup in front of the current one. The combined journal is built
-- in the extra key and replaces the current one in a single step.
--
-- ARGV  3 verb, then by verb:
--   reset
--   append  4.. entries, each a JSON array of the ID, then names and values
--   finish  4 page size  5 who  6 ID of the backup's last entry

local refused = standing() or damage()
if refused then return refused end
local verb = ARGV[3]
if verb == 'reset' then
  call('DEL', extra)
  return answer('ok')
end

local last = call('XREVRANGE', extra, '+', '-', 'COUNT', 1)[1]
if verb == 'append' then
  for i = 4, #ARGV do call('XADD', extra, unpack(cjson.decode(ARGV[i]))) end
  return answer('ok')
end

if not last then return answer('ok', 'more', 'nothing') end
local page = call('XRANGE', K.journal, '(' .. last[1], '+', 'COUNT', ARGV[4])
for _, entry in ipairs(page) do call('XADD', extra, entry[1], unpack(entry[2])) end
if #page == tonumber(ARGV[4]) then return answer('ok', 'more', 'yes') end

-- A journal that began after the loss can have used the same IDs. Those entries are kept aside
-- for 30 days.
local displaced = call('XRANGE', K.journal, '-', ARGV[6], 'COUNT', 1)[1] and K.journal .. '_before_restore' or ''
if displaced ~= '' then
  call('RENAME', K.journal, displaced)
  call('EXPIRE', displaced, 30 * 86400)
end
call('RENAME', extra, K.journal)
local following = call('XRANGE', K.journal, '(' .. ARGV[6], '+', 'COUNT', 1)[1]
journal('journal_restored', {'who', ARGV[5], 'through', ARGV[6], 'resumes', following and following[1] or '', 'displaced', displaced})
save()
return answer('ok')
