-- Stores documents: port orders, approvals, rehearsal results. Each kind is one hash,
-- passed as the extra key. A value is the revision, a line feed and the bytes.
--
-- Every write also records the revision in doc_index:KIND, adds the id to doc_open:KIND
-- and appends to the stream doc_changes. Earlier releases do none of that; 'reindex' and
-- 'prune' find their writes and publish them.
--
-- ARGV  3 verb, then by verb:
--   put, put_unindexed, delete
--             4 id  5 expected revision ('' for any, 'absent')  6 bytes  7 operation
--             8 its fingerprint  9.. a journal entry: kind, then names and values
--   restore   4 id  5 revision  6 bytes  7, 8 ''; keeps the revision, and a newer document
--   get       4 id
--   fetch     4.. ids
--   list, revisions, open, reindex, prune
--             4 scan cursor  5 page size
--   retire    4.. pairs of id and revision
--   changes   4 last sequence number seen  5 page size
--   indexed   4 when the completed reindex began

local verb, id, expect = ARGV[3], ARGV[4], ARGV[5]
local refused = standing()
if refused then return refused end

local MOST_CHANGES = 100000
local tag = string.sub(K.state, 1, -6)
local changes = tag .. 'doc_changes'

local function wrong_type(key, want)
  local kind = kind_of(key)
  if kind ~= want and kind ~= 'none' then return answer('damaged', 'key', key, 'problem', 'it is a ' .. kind .. ', not a ' .. want) end
end

local function with_page(reply, page)
  reply[#reply + 1] = 'page'
  reply[#reply + 1] = page
  return reply
end

local function last_change()
  local last = call('XREVRANGE', changes, '+', '-', 'COUNT', 1)[1]
  return last and tonumber(string.match(last[1], '%d+$')) or 0
end

if verb == 'changes' then
  local last, page = last_change(), {}
  if id ~= '' and tonumber(id) < last then page = call('XRANGE', changes, '0-' .. whole(tonumber(id) + 1), '+', 'COUNT', expect) end
  local indexed = get('doc_indexed_generation') == get('generation') and get('doc_indexed_at') or ''
  return with_page(answer('ok', 'last', whole(last), 'indexed', indexed), page)
elseif verb == 'indexed' then
  set('doc_indexed_generation', get('generation'))
  set('doc_indexed_at', id)
  save()
  return answer('ok')
end

refused = wrong_type(extra, 'hash')
if refused then return refused end
local kind = string.sub(extra, #tag + 5)
local index, open = tag .. 'doc_index:' .. kind, tag .. 'doc_open:' .. kind

local function revision_of(value) return value and string.match(value, '^(%d+)\n') or '0' end

local function index_damage()
  return wrong_type(index, 'hash') or wrong_type(open, 'set') or wrong_type(changes, 'stream')
end

-- publish indexes a write, or a deletion if revision is nil.
local function publish(doc, revision)
  call('XADD', changes, 'MAXLEN', '~', MOST_CHANGES, '0-' .. whole(last_change() + 1), kind, doc)
  if revision then
    call('HSET', index, doc, revision)
    call('SADD', open, doc)
  else
    call('HDEL', index, doc)
    call('SREM', open, doc)
  end
end

local function fetch(ids)
  local page = {}
  for i, value in ipairs(#ids > 0 and call('HMGET', extra, unpack(ids)) or {}) do
    if value then
      page[#page + 1] = ids[i]
      page[#page + 1] = value
    end
  end
  return page
end

if verb == 'get' then
  local value = call('HGET', extra, id)
  if not value then return answer('absent') end
  local revision = revision_of(value)
  return answer('ok', 'revision', revision, 'text', string.sub(value, #revision + 2))
elseif verb == 'fetch' then
  local ids = {}
  for i = 4, #ARGV do ids[#ids + 1] = ARGV[i] end
  return with_page(answer('ok'), fetch(ids))
elseif verb == 'list' or verb == 'revisions' then
  local scan = call('HSCAN', extra, id, 'COUNT', expect)
  if verb == 'revisions' then
    for i = 2, #scan[2], 2 do scan[2][i] = revision_of(scan[2][i]) .. '\n' end
  end
  return with_page(answer('ok', 'cursor', scan[1]), scan[2])
elseif verb == 'open' then
  local scan = call('SSCAN', open, id, 'COUNT', expect)
  return with_page(answer('ok', 'cursor', scan[1]), fetch(scan[2]))
elseif verb == 'retire' then
  for i = 4, #ARGV, 2 do
    if call('HGET', index, ARGV[i]) == ARGV[i + 1] then call('SREM', open, ARGV[i]) end
  end
  return answer('ok')
elseif verb == 'reindex' then
  refused = index_damage()
  if refused then return refused end
  local scan, ids = call('HSCAN', extra, id, 'COUNT', expect), {}
  for i = 1, #scan[2], 2 do ids[#ids + 1] = scan[2][i] end
  for i, indexed in ipairs(#ids > 0 and call('HMGET', index, unpack(ids)) or {}) do
    local revision = revision_of(scan[2][2 * i])
    if revision ~= indexed then publish(ids[i], revision) end
  end
  return answer('ok', 'cursor', scan[1])
elseif verb == 'prune' then
  local scan = call('HSCAN', index, id, 'COUNT', expect)
  for i = 1, #scan[2], 2 do
    if call('HEXISTS', extra, scan[2][i]) == 0 then publish(scan[2][i], nil) end
  end
  return answer('ok', 'cursor', scan[1])
end

local indexed, noted = verb ~= 'put_unindexed', ARGV[9] and ARGV[9] ~= ''
refused = (indexed or noted or ARGV[7] ~= '') and (damage() or index_damage())
if refused then return refused end
local had = call('HGET', extra, id)
local before = revision_of(had)
local first = repeated(ARGV[7], ARGV[8])
if first then return first end
if verb == 'restore' then
  if tonumber(before) >= tonumber(expect) then return answer('conflict', 'revision', before) end
elseif expect ~= '' and (expect == 'absent' and had or expect ~= 'absent' and expect ~= before) then
  return answer('conflict', 'revision', before)
end
if verb == 'delete' and not had then return answer('absent') end
local revision = verb == 'restore' and expect or whole(math.max(tonumber(before) + 1, now))
if noted then
  local entry = {}
  for i = 10, #ARGV do entry[#entry + 1] = ARGV[i] end
  journal(ARGV[9], entry)
end
if verb == 'delete' then
  publish(id, nil)
  call('HDEL', extra, id)
else
  call('HSET', extra, id, revision .. '\n' .. ARGV[6])
  if indexed then publish(id, revision) end
end
remember(ARGV[7], ARGV[8], 'revision', revision)
save()
return answer('ok', 'revision', revision)
