package ballot

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"filippo.io/edwards25519"
	"golang.org/x/mod/sumdb/tlog"

	"gongzhi/rules"
)

// This file defines the text of a leaf, one entry in a poll's ledger (its append-only Merkle tree). A leaf records a
// ballot or the close of the vote. A vote is "sealed" if its published data must link no ballot to a voter.

// The first line of each kind of leaf. The number is the version of its syntax.
const (
	leafBallot = "gongzhi ballot 1"
	// of a sealed vote: ends with a salt, without which nobody can guess the text from its hash
	leafSalted = "gongzhi ballot 2"
	leafClose  = "gongzhi close 1"
	leafLists  = "gongzhi close 2" // closes a sealed vote, and ends with the fingerprint of its two published lists
	leafHeads  = "gongzhi close 3" // like leafLists, without the area of each choice, for a vote that withholds areas
)

// leafTime is the time in a leaf: UTC, always with six digits of a second, so that one moment has one text.
const leafTime = "2006-01-02T15:04:05.000000Z"

// crockford is the alphabet of trackers and codes: no I, L, O and U, which are misread or misheard.
var crockford = base32.NewEncoding("0123456789ABCDEFGHJKMNPQRSTVWXYZ").WithPadding(base32.NoPadding)

// LeafText returns the ledger entry of a voter's n-th accepted ballot in poll number. It includes the id of the
// poll's rule, so that a leaf cannot be reused under another rule.
func LeafText(number, pseudonym string, n int, c Choice, w rules.Weight, ch Channel, at time.Time, rule string) string {
	return fmt.Sprintf("%s\npoll %s\nvoter %s\nn %d\nchoice %s\nheads %d\narea %d\nchannel %s\nat %s\nrule %s\n",
		leafBallot, number, pseudonym, n, c, w.Heads, w.Area, ch, at.UTC().Format(leafTime), rule)
}

// SaltLeaf converts text from LeafText to the ledger entry of a sealed vote, by appending the salt from Commit.
func SaltLeaf(text, salt string) string {
	return leafSalted + strings.TrimPrefix(text, leafBallot) + "salt " + salt + "\n"
}

// splitSalt splits a ballot's leaf into its unsalted text and its salt. The salt is empty if the vote is not sealed.
func splitSalt(text string) (plain, salt string) {
	body, sealed := strings.CutPrefix(text, leafSalted)
	if !sealed {
		return text, ""
	}
	body, salt, _ = strings.Cut(body, "salt ")
	return leafBallot + body, strings.TrimSuffix(salt, "\n")
}

// ListedAs returns the number under which the ballot with this leaf text is published, or "" if the vote is not sealed.
func ListedAs(text string) string {
	_, salt := splitSalt(text)
	if salt == "" {
		return ""
	}
	return listNumber(salt)
}

// parseSalt returns the salt in a sealed ballot's leaf text as a scalar.
func parseSalt(text string) (*edwards25519.Scalar, error) {
	_, salt := splitSalt(text)
	b, err := hex.DecodeString(salt)
	if err != nil {
		return nil, fmt.Errorf("salt: %w", err)
	}
	s, err := new(edwards25519.Scalar).SetCanonicalBytes(b)
	if err != nil {
		return nil, fmt.Errorf("salt: %w", err)
	}
	return s, nil
}

// ReadLeaf parses the choice and time from a ballot's ledger entry. ok is false for any other text.
func ReadLeaf(text string) (c Choice, at time.Time, ok bool) {
	var number, pseudonym, channel, moment, rule string
	var n, heads, area int64
	text, _ = splitSalt(text)

	_, err := fmt.Sscanf(
		text,
		leafBallot+"\npoll %s\nvoter %s\nn %d\nchoice %s\nheads %d\narea %d\nchannel %s\nat %s\nrule %s\n",
		&number,
		&pseudonym,
		&n,
		&c,
		&heads,
		&area,
		&channel,
		&moment,
		&rule,
	)
	if err != nil {
		return "", time.Time{}, false
	}

	at, err = time.Parse(leafTime, moment)
	return c, at, err == nil
}

// CloseText returns the closing leaf of a ledger: the number of ballot leaves, and the totals of those that count.
func CloseText(number string, t rules.Totals, ballots int64, at time.Time) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\npoll %s\nat %s\nballots %d\n", leafClose, number, at.UTC().Format(leafTime), ballots)
	for _, line := range []struct {
		name string
		w    rules.Weight
	}{{"all", t.All}, {"yes", t.Yes}, {"no", t.No}, {"abstain", t.Abstain}, {"signed", t.Signed}} {
		fmt.Fprintf(&b, "%s %d %d\n", line.name, line.w.Heads, line.w.Area)
	}
	return b.String()
}

// CloseLists converts text from CloseText to the closing leaf of a sealed vote, by appending the fingerprint of
// the published Lists.
func CloseLists(text, fingerprint string) string {
	return leafLists + strings.TrimPrefix(text, leafClose) + "lists " + fingerprint + "\n"
}

// CloseHeads returns the closing leaf of a vote that withholds areas: it has only head counts for each choice. The
// areas are left out rather than hashed, since a hash of so few possible values can be searched. The commitments in the
// published Lists bind the areas.
func CloseHeads(number string, t rules.Totals, ballots int64, at time.Time, fingerprint string) string {
	return fmt.Sprintf("%s\npoll %s\nat %s\nballots %d\nall %d %d\nyes %d\nno %d\nabstain %d\nsigned %d %d\nlists %s\n",
		leafHeads, number, at.UTC().Format(leafTime), ballots, t.All.Heads, t.All.Area, t.Yes.Heads, t.No.Heads,
		t.Abstain.Heads, t.Signed.Heads, t.Signed.Area, fingerprint)
}

// Tracker returns the short id of a leaf that the voter keeps: the first 80 bits of its RFC 6962 hash, in 16
// characters. Whoever has it may read the leaf. A sealed vote publishes those hashes, so its trackers use a different
// hash.
func Tracker(text string) string {
	if strings.HasPrefix(text, leafSalted) {
		sum := sha256.Sum256([]byte("gongzhi tracker 2\n" + text))
		return crockford.EncodeToString(sum[:10])
	}
	h := tlog.RecordHash([]byte(text))
	return crockford.EncodeToString(h[:10])
}
