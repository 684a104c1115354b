package rules

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file is the search of the communities' task lists. Unlike Match, it also returns items that are only similar
// to the text.

// maxNear is how many near items Lookup returns for a text that describes work.
const maxNear = 5

// Lookup searches items for text. It returns the hits of Match, then the items that contain every word of text, then
// those whose title or keywords share a distinctive phrase or a synonym with it, the closest first. The last group has
// at most maxNear items besides Negative ones. Hits of the last two groups are marked Near: they decide nothing, and
// are shown for a person to judge.
func Lookup(items []Item, text string) []Hit {
	hits := Match(items, text)
	matched := map[string]bool{}
	for _, h := range hits {
		matched[h.Item.No] = true
	}

	terms := splitIntoRuns(text)
	given := tokenize(withoutNegated(terms))
	// stop words are in nearly every item
	terms = slices.DeleteFunc(terms, func(t string) bool { return vocabulary[t] })
	var found, near []Hit
	for _, item := range items {
		if matched[item.No] {
			continue
		}
		if containsAllTerms(item, terms) {
			words := strings.Fields(text)
			found = append(found, Hit{Item: item, Near: true, Words: words, Why: "该项含有" + quoteWords(words)})
		} else if h, ok := nearHit(item, given); ok {
			near = append(near, h)
		}
	}

	slices.SortStableFunc(near, func(a, b Hit) int { return b.Score - a.Score })
	// The limit never hides a negative item behind permitted ones.
	others := 0

	near = slices.DeleteFunc(near, func(h Hit) bool {
		if h.Item.Kind != Negative {
			others++
		}
		return h.Item.Kind != Negative && others > maxNear
	})
	return slices.Concat(hits, found, near)
}

// containsAllTerms reports whether each term is in the item's number, title, department, part, basis or keywords;
// false without terms.
func containsAllTerms(item Item, terms []string) bool {
	fields := append([]string{item.No, item.Title, item.Department, item.Part, item.Basis}, item.Keywords...)
	text := strings.Join(splitIntoRuns(strings.Join(fields, " ")), " ")
	return len(terms) > 0 && !slices.ContainsFunc(terms, func(t string) bool { return !strings.Contains(text, t) })
}

// nearHit returns a Hit marked Near if the item's title or keywords share a distinctive phrase or a synonym with
// the tokens given.
func nearHit(item Item, given []string) (Hit, bool) {
	own := tokenize(splitIntoRuns(item.Title + " " + strings.Join(item.Keywords, " ")))
	h := Hit{Item: item, Near: true}
	var reasons []string
	shared := sharedPhrases(own, given)

	for _, group := range synonyms {
		in := func(token string) bool { return slices.Contains(group, token) }
		mine, theirs := slices.IndexFunc(own, in), slices.IndexFunc(given, in)
		if mine < 0 || theirs < 0 ||
			slices.ContainsFunc(own, func(t string) bool { return in(t) && slices.Contains(given, t) }) {
			continue
		}
		word := strings.ToUpper(own[mine])
		h.Words = append(h.Words, word)
		reasons = append(reasons, "「"+strings.ToUpper(given[theirs])+"」与「"+word+"」含义相近")
	}

	if len(reasons) == 0 && !slices.ContainsFunc(shared, isDistinctive) {
		return Hit{}, false
	}
	if len(shared) > 0 {
		h.Words = append(shared, h.Words...)
		reasons = slices.Insert(reasons, 0, "均提及"+quoteWords(shared))
	}

	h.Score = min(utf8.RuneCountInString(strings.Join(h.Words, "")), keywordScore-1)
	h.Why = strings.Join(reasons, "；")
	return h, true
}

// isDistinctive reports whether a phrase is specific enough that sharing it makes two texts similar: it is neither
// common nor vague, or it has synonyms.
func isDistinctive(phrase string) bool {
	phrase = strings.ToLower(phrase)
	return (!slices.Contains(commonWords, phrase) && !slices.Contains(vagueWords, phrase)) ||
		slices.ContainsFunc(synonyms, func(group []string) bool { return slices.Contains(group, phrase) })
}

// withoutNegated returns a copy of parts, the runs of a text, each without its first negation (不含) and
// everything after it.
func withoutNegated(parts []string) []string {
	out := slices.Clone(parts)
	for i := range out {
		for _, n := range negations {
			out[i], _, _ = strings.Cut(out[i], n)
		}
	}
	return out
}

// tokenize splits runs into known words (longest match first), Latin words and single Chinese characters. An empty
// token marks a boundary that no phrase crosses: the end of a run, a number, a stop word.
func tokenize(parts []string) []string {
	var out []string
	for _, rest := range parts {
		for rest != "" {
			token := nextToken(rest)
			rest = rest[len(token):]
			if isStop, known := vocabulary[token]; (known && isStop) || strings.TrimFunc(token, unicode.IsDigit) == "" {
				token = ""
			}
			out = append(out, token)
		}
		out = append(out, "")
	}
	return out
}

// nextToken returns the start of text: a run of non-Chinese characters, the longest known word, or else one character.
func nextToken(text string) string {
	isHan := func(r rune) bool { return unicode.Is(unicode.Han, r) }
	switch end := strings.IndexFunc(text, isHan); {
	case end < 0:
		return text
	case end > 0:
		return text[:end]
	}

	token, end := "", 0
	for n := 0; n < longestWord && end < len(text); n++ {
		_, size := utf8.DecodeRuneInString(text[end:])
		end += size
		if _, known := vocabulary[text[:end]]; known || n == 0 {
			token = text[:end]
		}
	}

	return token
}

// sharedPhrases returns the longest token sequences that own and given have in common, joined into phrases. It leaves
// out single characters, and phrases that another one contains.
func sharedPhrases(own, given []string) []string {
	var out []string
	for i := 0; i < len(own); {
		longest := 0
		for j := range given {
			n := 0
			for i+n < len(own) && j+n < len(given) && own[i+n] != "" && own[i+n] == given[j+n] {
				n++
			}
			longest = max(longest, n)
		}
		if phrase := strings.ToUpper(strings.Join(own[i:i+longest], "")); utf8.RuneCountInString(phrase) >= 2 {
			out = addMaximalPhrase(out, phrase)
		}
		i += max(longest, 1)
	}
	return out
}

// addMaximalPhrase appends phrase to list and deletes the entries that phrase contains. If an entry contains
// phrase, it does nothing.
func addMaximalPhrase(list []string, phrase string) []string {
	if slices.ContainsFunc(list, func(p string) bool { return strings.Contains(p, phrase) }) {
		return list
	}
	return append(slices.DeleteFunc(list, func(p string) bool { return strings.Contains(phrase, p) }), phrase)
}

func quoteWords(words []string) string { return "「" + strings.Join(words, "」「") + "」" }
