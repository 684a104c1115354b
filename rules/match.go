package rules

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file finds the items of the communities' task lists that a Chinese description of work (a matter) refers to.
// The negative list has the work that must not be given to communities.

// Hit is one list item that a matter resembles, with the reason.
type Hit struct {
	Item Item `json:"item"`
	// Score orders hits: 100 for every keyword plus the Overlap.
	Score int `json:"score"`
	// Overlap is the percentage of the title's character bigrams that the matter contains.
	Overlap int `json:"overlap"`
	// Words are the matched words, as the item writes them, to be shown to the
	// person who is told "already on the list" or "on the negative list".
	Words []string `json:"words"`
	// Why gives the reason in Chinese.
	Why string `json:"why,omitempty"`
	// Near marks a hit of Lookup that Match does not return.
	Near bool `json:"near,omitempty"`
}

const (
	keywordScore = 100
	// minOverlap is, with minSharedBigrams, the threshold that keeps a chance likeness from being a hit.
	minOverlap       = 60
	minSharedBigrams = 2
)

// generalWords holds two-character groups that nearly every matter contains; they say
// nothing about what it is.
var generalWords = []string{"协助", "社区", "居民", "工作", "开展", "进行"}

// negations are words that cancel the keyword directly after them, as in 不含执法检查 ("not including inspections").
// Words that forbid a shortfall (不得, 不低于) are left out on purpose, because that is how a target is written.
var negations = []string{"不含", "不包含", "不包括", "不涉及", "不要求", "不设"}

// Match compares text, which describes a piece of work, with the items of a task list. It returns the hits, the best
// first; equal ones keep the order of items. An item is hit when text contains one of its keywords, or at least two and
// 60 % of its title's character bigrams. Width, case, spaces and punctuation make no difference, and a word directly
// after a negation (不含) does not count. A Negative item without keywords gets them from its title (see Keywords). A
// Negative item is also hit by a target for a metric that it forbids, whatever the metric is called.
//
// The result depends on the arguments alone. A hit on a Negative item blocks the work; a hit on another item says that
// the work may already be on the list, and a person decides.
func Match(items []Item, text string) []Hit {
	parts := splitIntoRuns(text)
	groups := bigramSet(parts)
	negated := slices.ContainsFunc(negations, func(n string) bool {
		return strings.Contains(strings.Join(parts, " "), n)
	})

	var hits []Hit
	for _, item := range items {
		parts, groups := parts, groups
		if negated {
			parts = removeNegatedWords(parts, item)
			groups = bigramSet(parts)
		}
		if h, ok := matchItem(item, parts, groups); ok {
			hits = append(hits, h)
		}
	}

	slices.SortStableFunc(hits, func(a, b Hit) int { return b.Score - a.Score })
	return hits
}

func bigramSet(parts []string) map[string]bool {
	groups := map[string]bool{}
	for _, g := range bigramsOf(parts) {
		groups[g] = true
	}
	return groups
}

// removeNegatedWords removes an item's title and keywords where a negation stands directly before them. Otherwise
// 不涉及招商引资 would still resemble the title 招商引资, and contain the shorter keyword 引资.
func removeNegatedWords(parts []string, item Item) []string {
	words := append([]string{item.Title}, decisiveWords(item)...)
	slices.SortStableFunc(words, func(a, b string) int { return len(b) - len(a) })
	text := strings.Join(parts, " ")
	for _, word := range words {
		key := strings.Join(splitIntoRuns(word), "")
		if key == "" {
			continue
		}
		for _, n := range negations {
			text = strings.ReplaceAll(text, n+key, " "+n+" ")
		}
	}
	return strings.Fields(text)
}

// Of returns the hits on items of one kind.
func Of(hits []Hit, kind ItemKind) []Hit {
	return slices.DeleteFunc(slices.Clone(hits), func(h Hit) bool { return h.Item.Kind != kind })
}

// matchItem compares one item with a text, given as its runs (parts) and its bigrams (groups), and reports
// whether it is a hit.
func matchItem(item Item, parts []string, groups map[string]bool) (Hit, bool) {
	h := Hit{Item: item}
	for _, word := range decisiveWords(item) {
		key := strings.Join(splitIntoRuns(word), "")
		if !slices.Contains(h.Words, word) &&
			(containsAffirmed(parts, key) || (item.Kind == Negative && isMeasure(key) && setsTarget(parts, key))) {
			h.Words = append(h.Words, word)
		}
	}
	keywords := len(h.Words)

	var own, shared []string
	for _, g := range bigramsOf(splitIntoRuns(item.Title)) {
		if slices.Contains(generalWords, g) {
			continue
		}
		own = append(own, g)
		if groups[g] {
			shared = append(shared, g)
		}
	}
	if len(own) > 0 {
		h.Overlap = 100 * len(shared) / len(own)
	}
	similar := len(shared) >= minSharedBigrams && h.Overlap >= minOverlap
	switch {
	case keywords > 0:
		h.Why = "涉及该项所列的" + quoteWords(h.Words)
	case similar:
		if h.Words = sharedPhrases(tokenize(splitIntoRuns(item.Title)), tokenize(parts)); len(h.Words) == 0 {
			h.Words = []string{item.Title}
		}
		h.Why = "与该项名称基本相同，均提及" + quoteWords(h.Words)
	}
	h.Score = keywordScore*keywords + h.Overlap
	return h, keywords > 0 || similar
}

// decisiveWords returns the words that alone make a hit: the item's keywords or, for a Negative item without any, those
// derived from its title.
func decisiveWords(item Item) []string {
	if item.Kind != Negative || len(item.Keywords) > 0 {
		return item.Keywords
	}
	words := Keywords(item.Title)
	for _, w := range slices.Clone(words) {
		for _, m := range findMeasures(w) {
			if !slices.Contains(words, m) {
				words = append(words, m)
			}
		}
	}
	return words
}

// containsAffirmed reports whether the joined runs of a text contain key without a negation directly before it. A
// metric's name does not count where its last character begins another word: 关注数 in 关注数据安全.
func containsAffirmed(parts []string, key string) bool {
	last, _ := utf8.DecodeLastRuneInString(key)
	return containsFollowedBy(parts, key, func(after string) bool {
		next, _ := utf8.DecodeRuneInString(after)
		return !isMeasure(key) || !strings.ContainsRune(nonMeasureFollowers[last], next)
	})
}

// containsFollowedBy reports whether the joined runs contain key without a negation directly before it, followed by
// text that wanted accepts. A negation at the end of another run does not count: otherwise "费用不含。" would hide
// the next sentence.
func containsFollowedBy(parts []string, key string, wanted func(after string) bool) bool {
	if key == "" {
		return false
	}

	whole := strings.Join(parts, "")
	run, start := 0, 0 // the run that holds the place found, and where it begins
	for from := 0; ; {
		at := strings.Index(whole[from:], key)
		if at < 0 {
			return false
		}
		at += from
		for start+len(parts[run]) <= at {
			start += len(parts[run])
			run++
		}
		before := whole[start:at]
		if !slices.ContainsFunc(negations, func(n string) bool { return strings.HasSuffix(before, n) }) &&
			wanted(whole[at+len(key):]) {
			return true
		}
		from = at + len(key)
	}
}

// splitIntoRuns splits a text into runs of letters and digits, half-width and in lower case. Separators are dropped, so
// that a word broken up by spaces or punctuation is found when the runs are joined.
func splitIntoRuns(text string) []string {
	return strings.FieldsFunc(strings.Map(func(r rune) rune {
		if r >= 0xFF01 && r <= 0xFF5E { // full-width ASCII
			r -= 0xFEE0
		}
		switch {
		case unicode.Is(unicode.Cf, r): // invisible characters such as U+200B
			return -1
		case unicode.IsLetter(r) || unicode.IsDigit(r):
			return unicode.ToLower(r)
		}
		return ' '
	}, text), func(r rune) bool { return r == ' ' })
}

// bigramsOf returns the distinct groups of two neighbouring Chinese characters, and
// every run of other letters and digits as one group, in order of appearance.
func bigramsOf(parts []string) []string {
	var out []string
	seen := map[string]bool{"": true}
	add := func(g string) {
		if !seen[g] {
			seen[g] = true
			out = append(out, g)
		}
	}

	for _, part := range parts {
		var previous rune
		start := 0 // the start of the run of other letters
		for i, r := range part {
			if !unicode.Is(unicode.Han, r) {
				previous = 0
				continue
			}
			add(part[start:i])
			start = i + utf8.RuneLen(r)
			if previous != 0 {
				add(string([]rune{previous, r}))
			}
			previous = r
		}
		add(part[start:])
	}

	return out
}
