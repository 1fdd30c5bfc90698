package site

import (
	"context"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// gateway is a SIPp that answers every call after 20 ms of ringing.
type gateway struct {
	*Process
	stats string
}

// common are SIPp's arguments of caller and gateway alike. Its control and media ports
// lie in the block of its port.
func (s *Site) common(stats string, port int) []string {
	return []string{"-i", "127.0.0.1", "-p", strconv.Itoa(port), "-ci", "127.0.0.1", "-cp", strconv.Itoa(port + 1), "-mp", strconv.Itoa(port + 2),
		"-nostdin", "-default_behaviors", "all,-bye", "-buff_size", "8388608", "-trace_stat", "-stf", stats, "-fd", "1", "-trace_err"}
}

func (s *Site) gateway(ctx context.Context, dir, name string, port int) (*gateway, error) {
	g := &gateway{stats: filepath.Join(dir, name+".csv")}
	argv := append([]string{"sipp", "-sf", filepath.Join(s.Dir, "uas.xml"), "-key", "gateway", name, "-error_file", filepath.Join(dir, name+".err")},
		s.common(g.stats, port)...)
	var err error
	if g.Process, err = Start(name, dir, nil, argv...); err != nil {
		return nil, err
	}
	if err := until(ctx, 5*time.Second, "the "+name+" gateway", func() bool { return bound(port) }); err != nil {
		g.Stop()
		said, _ := os.ReadFile(g.Log)
		return nil, fmt.Errorf("%w; SIPp said: %.500s", err, said)
	}
	return g, nil
}

// Load is one run of callers against a system.
type Load struct {
	Rate      int           // calls per second
	Calls     int           // then it ends
	Hold      time.Duration // between ACK and BYE
	Transport string        // "udp" (or ""), "tcp", "tls"
	Open      int           // calls at once at most; 0 is three seconds' worth
	Probes    float64       // latency probes per second, beside the load
}

func (s *Site) callers(dir string, l Load, to string) (*Process, string, error) {
	s.runs++
	stats := filepath.Join(dir, fmt.Sprintf("caller-%02d.csv", s.runs))
	open := l.Open
	if open == 0 {
		open = min(15_000, max(200, 3*l.Rate))
	}
	mode := map[string]string{"": "u1", "udp": "u1", "tcp": "t1", "tls": "t1"}[l.Transport]
	longest := time.Duration(l.Calls)*time.Second/time.Duration(l.Rate) + l.Hold + 10*time.Second
	argv := []string{"sipp", to, "-sf", filepath.Join(s.Dir, "uac.xml"), "-inf", s.Called, "-t", mode,
		"-r", strconv.Itoa(l.Rate), "-m", strconv.Itoa(l.Calls), "-l", strconv.Itoa(open), "-d", strconv.Itoa(int(l.Hold.Milliseconds())),
		"-timer_resol", "2", "-recv_timeout", "8000", "-timeout", strconv.Itoa(int(longest.Seconds())) + "s",
		"-error_file", stats + ".err"}
	p, err := Start(filepath.Base(stats), dir, nil, append(argv, s.common(stats, s.caller)...)...)
	return p, stats, err
}

// counted is the last line of a SIPp statistics file by column.
func counted(name string) map[string]int64 {
	lines := statistics(name)
	if len(lines) == 0 {
		return nil
	}
	last := map[string]int64{}
	for column, text := range lines[len(lines)-1] {
		last[column], _ = strconv.ParseInt(text, 10, 64)
	}
	return last
}

// goodput is the calls completed per second while the load lasted. Those that a system works off
// afterwards do not count.
func goodput(name string, load time.Duration) (perSecond float64) {
	number := func(text string) float64 { // of a time: the seconds behind date and clock
		n, _ := strconv.ParseFloat(text[strings.LastIndexByte(text, '\t')+1:], 64)
		return n
	}
	for _, line := range statistics(name) {
		if past := number(line["CurrentTime"]) - number(line["StartTime"]); past > 0 && past <= load.Seconds() {
			perSecond = number(line["SuccessfulCall(C)"]) / past
		}
	}
	return perSecond
}

// statistics reads the lines that SIPp writes each second, by column.
func statistics(name string) (lines []map[string]string) {
	f, err := os.Open(name)
	if err != nil {
		return nil
	}
	defer f.Close()
	r := csv.NewReader(f)
	r.Comma, r.FieldsPerRecord, r.LazyQuotes = ';', -1, true
	columns, _ := r.Read()
	rows, _ := r.ReadAll()
	for _, row := range rows {
		line := map[string]string{}
		for i := range min(len(columns), len(row)) {
			line[columns[i]] = row[i]
		}
		lines = append(lines, line)
	}
	return lines
}
