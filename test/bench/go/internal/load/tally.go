package load

import (
	"sync"
	"sync/atomic"
	"time"
)

// tally hands out the numbers of a phase's requests to all connections and collects their results.
type tally struct {
	config    Config
	first     int
	taken     atomic.Int64
	latencies []time.Duration

	mu         sync.Mutex
	errors     int
	firstError error
}

func newTally(config Config, first, requests int) *tally {
	return &tally{config: config, first: first, latencies: make([]time.Duration, requests)}
}

// next returns the number of a request to send, or false when all have been handed out.
func (t *tally) next() (int, bool) {
	n := int(t.taken.Add(1)) - 1
	return t.first + n, n < len(t.latencies)
}

// record records the response to request n.
func (t *tally) record(n int, latency time.Duration, status int, body, uid []byte) {
	t.latencies[n-t.first] = latency
	err := verify(status, body, uid, t.config.ExpectAllowed)
	if err == nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.errors++
	if t.firstError == nil {
		t.firstError = err
	}
}
