-- Reads journal entries, newest first. Like read.lua, it works before recovery.
--
-- ARGV  3 last id ('+' for the newest, '(id' for the one before id)  4 how many

if life.role ~= 'master' then return answer('replica') end
local reply = answer('ok')
reply[#reply + 1] = 'page'
reply[#reply + 1] = call('XREVRANGE', K.journal, ARGV[3], '-', 'COUNT', ARGV[4])
return reply
