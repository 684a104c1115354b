package archive

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// hashes matches digests, against which names could be tested.
var hashes = regexp.MustCompile(`[0-9a-f]{64}`)

// commandID matches the id of an event's command. A client chooses it, and may put a login into it.
var commandID = regexp.MustCompile(`"command":"([^"]+)"`)

// BlackOut redacts the names of those who acted, private fields, hashes, identity and telephone numbers, and the given
// words. Attachments cannot be searched, so all are removed except those in keep. A word that occurs nowhere is an
// error: it is probably mistyped, and the intended name would remain.
func (a *Archive) BlackOut(words, keep []string) error {
	for _, name := range keep {
		if !slices.Contains(a.names(), name) {
			return fmt.Errorf("档案中未找到 %s", name)
		}
	}

	patterns := []*regexp.Regexp{hashes, padding}
	people := strings.Split(string(a.Texts[People]), "\n")
	for _, person := range people {
		if name, _, qualified := strings.Cut(person, "（"); qualified { // a namesake: others mention the name alone
			people = append(people, name)
		}
	}

	sensitive := strings.Split(string(a.Texts[Sensitive]), "\n")
	for _, word := range slices.Concat(words, people, sensitive) {
		word = strings.TrimSpace(strings.ToValidUTF8(word, ""))
		if isAllBlack([]rune(word)) {
			continue
		}
		p, err := wordPattern(word)
		if err != nil || !a.hasMatch(p) {
			return fmt.Errorf("档案文字中未找到「%.60s」，请核对", word)
		}
		patterns = append(patterns, p)
	}

	private := strings.Fields(string(a.Texts[Private]))
	for _, text := range a.privateTexts(private) { // an opinion or another field may repeat them
		p, err := wordPattern(strings.TrimSpace(text))
		if err != nil {
			return fmt.Errorf("保密字段的内容无法涂黑：%w", err)
		}
		patterns = append(patterns, p)
	}

	for name, content := range a.Texts {
		after := redactText(content, patterns, private)
		if name == Sensitive { // its line breaks would tell how many names there are, and how long
			after = slices.Repeat([]rune{Black}, len(after))
		}
		a.Texts[name], a.proof.Files[name] =
			[]byte(string(after)), a.proof.Files[name].redact(bytes.Runes(content), after)
	}

	for name, attachment := range a.Attachments {
		if slices.Contains(keep, name) {
			continue
		}
		hash, _, err := attachment.hash(a.proof.Files[name].Seed)
		if err != nil {
			return err
		}
		a.proof.Files[name] = node{Hash: hash}
		delete(a.Attachments, name)
	}

	return nil
}

// blockSeparators lets a pattern match in the JSON of a notice's blocks, where a list has no 、 between its
// names and a row no ：.
var blockSeparators = strings.NewReplacer("、", `(?:、|",")`, "：", `(?:：|","text":")`)

// wordPattern returns a pattern that matches a word both as it is and in JSON.
func wordPattern(word string) (*regexp.Regexp, error) {
	quoted, _ := json.Marshal(word) // a string cannot fail
	return regexp.Compile(
		regexp.QuoteMeta(word) + "|" + blockSeparators.Replace(regexp.QuoteMeta(string(quoted[1:len(quoted)-1]))),
	)
}

func (a *Archive) hasMatch(p *regexp.Regexp) bool {
	for _, content := range a.Texts {
		if p.Match(content) {
			return true
		}
	}
	return false
}

// redactText returns text with identity and telephone numbers, the private fields, the ids of commands
// and all matches blacked out.
func redactText(text []byte, patterns []*regexp.Regexp, private []string) []rune {
	after := bytes.Runes(text)
	for _, at := range findNumbers(after) {
		for i := at[0]; i < at[1]; i++ {
			after[i] = Black
		}
	}

	var commands [][]int
	for _, match := range commandID.FindAllSubmatchIndex(text, -1) {
		commands = append(commands, match[2:])
	}

	found := [][][]int{privateMembers(text, private), commands}
	for _, p := range patterns {
		found = append(found, p.FindAllIndex(text, -1))
	}

	for _, ranges := range found {
		letter, end := 0, 0
		for _, at := range ranges {
			letter, end = letter+utf8.RuneCount(text[end:at[0]]), at[1]
			for range utf8.RuneCount(text[at[0]:end]) {
				after[letter] = Black
				letter++
			}
		}
	}

	return after
}

// BlackLetters returns the number of redacted characters (█) in all texts.
func (a *Archive) BlackLetters() (n int) {
	for _, content := range a.Texts {
		n += bytes.Count(content, []byte(string(Black)))
	}
	return n
}
