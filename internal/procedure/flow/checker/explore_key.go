package checker

import (
	"slices"
	"strconv"

	"gongzhi/internal/procedure/flow"
)

// The checker finds the states and forms that it has met before by their keys. It makes a key for every transition, so
// this file writes them without package fmt, which would take a quarter of a check's time.

// cacheKey is an encoded sequence of texts, numbers and truth values. Equal keys have equal sequences.
type cacheKey []byte

func (k *cacheKey) addText(texts ...string) {
	for _, text := range texts {
		*k = append(append(*k, text...), 0)
	}
}

func (k *cacheKey) addNumber(n int) { *k = append(strconv.AppendInt(*k, int64(n), 10), 0) }

func (k *cacheKey) addTruth(truths ...bool) {
	for _, truth := range truths {
		*k = strconv.AppendBool(*k, truth)
	}
}

func (k *cacheKey) addList(texts []string) {
	k.addNumber(len(texts))
	k.addText(texts...)
}

func (k *cacheKey) addClocks(clocks map[string]clockState) {
	k.addNumber(len(clocks))
	names := make([]string, 0, 8) // a constant capacity keeps the names off the heap
	for name := range clocks {
		names = append(names, name)
	}
	slices.Sort(names)

	for _, name := range names {
		k.addText(name)
		k.addNumber(int(clocks[name]))
	}
}

// addValues adds all that the values hold.
func (k *cacheKey) addValues(values flow.Values) {
	k.addNumber(len(values))
	for i := range values {
		value := &values[i]
		k.addText(value.Name, value.Is, value.Group, value.Text)
		if len(value.Holders)+len(value.Chosen)+len(value.Rows) > 0 {
			k.addText(string(flow.MustMarshal([]any{value.Holders, value.Chosen, value.Rows})))
		}
	}
}

// addPath adds the visited lines and the values that they read. It omits the trailing lines that read nothing, because
// no correction leads back to them.
func (k *cacheKey) addPath(path []flow.Visit) {
	for len(path) > 0 && len(path[len(path)-1].Inputs) == 0 {
		path = path[:len(path)-1]
	}

	k.addNumber(len(path))
	for _, visit := range path {
		k.addNumber(visit.At)
		k.addNumber(len(visit.Inputs))
		for i := range visit.Inputs {
			k.addText(visit.Inputs[i].Is)
		}
	}
}

func (k *cacheKey) addVerdict(v verdict) {
	k.addText(v.consent, v.update, v.rejecter, v.given, v.denied, v.paid)
	k.addList(v.refusals)
	k.addList(v.returns)
	k.addList(v.payments)
	k.addList(v.raised)
	k.addValues(v.ofUnits)
	k.addClocks(v.timed)
	k.addTruth(v.executing, v.mayDeny, v.seconded)
}

// stateKey returns a key that is equal for states which continue in the same way. It omits the values
// that no line reads.
func (e *explorer) stateKey(s state) string { return string(e.encodeState(&s)) }

// encodeState returns the bytes of stateKey, which are valid until the next call.
func (e *explorer) encodeState(s *state) cacheKey {
	k := e.keyBuffer[:0]
	k.addNumber(s.At)
	k.addTruth(s.timePassed)
	k.addText(s.Out, s.Straight, s.Aside, s.end)
	k.addPath(s.Path)
	k.addPath(s.Returned)
	k.addVerdict(s.verdict)
	k.addClocks(s.clocks)

	for _, name := range e.tested {
		k.addText(s.form.Is(name), s.Known.Is(name))
	}
	for _, name := range e.needed {
		k.addTruth(s.form.Is(name) != "", s.Known.Is(name) != "")
	}

	e.keyBuffer = k
	return k
}

// cached returns cache[key], which it computes first if it is missing.
func cached[K comparable, V any](cache map[K]V, key K, compute func() V) V {
	value, found := cache[key]
	if !found {
		value = compute()
		cache[key] = value
	}
	return value
}
