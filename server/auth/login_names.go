package auth

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// An official has two names to sign in with: his login, and the mobile number that administrators have entered for
// him. No answer to a wrong password may show whether a number is known, or whose it is.

// refusalStep is the time of which a refused sign-in takes a multiple. It hides the few queries that only a known name
// causes.
const refusalStep = 500 * time.Millisecond

// numbersPerMinute is how many sign-ins with a mobile number one address may try in a minute. A whole office may share
// one address.
const numbersPerMinute = 120

var errTooManyNumbers = rest.NewProblem(http.StatusTooManyRequests, "login.busy",
	"当前使用手机号登录的人数较多，请 1 分钟后再试，或改用账号登录。").RetryIn(60)

// claimant is the account that somebody tries to sign in to.
type claimant struct {
	name string      // as typed, but in one spelling
	user record.User // zero if the name is unknown
	hash string      // empty if no password is right
}

// findClaimant returns the account whose login was typed, or else the only enabled one with the typed mobile number.
func (s *Service) findClaimant(ctx context.Context, typed string) (claimant, error) {
	login := strings.ToLower(strings.TrimSpace(typed))
	number, isNumber := record.ParseMobile(login)
	if !isNumber {
		return s.readClaimant(ctx, login, login)
	}

	if err := s.throttleNumbers(ctx); err != nil {
		return claimant{}, err
	}
	for _, login := range []string{login, number} {
		if c, err := s.readClaimant(ctx, number, login); err != nil || c.user.ID != "" {
			return c, err
		}
	}
	return s.findClaimantByMobile(ctx, number)
}

// throttleNumbers limits the searches for a mobile number, because each decrypts the contacts of all accounts. It
// counts known and unknown numbers alike.
func (s *Service) throttleNumbers(ctx context.Context) error {
	minute := s.Clock.Engine().Format("mobile 15:04")
	allowed, err := s.Throttle(ctx, minute, s.Proxies.Client(rest.RequestOf(ctx)), LockFor, numbersPerMinute)
	if err != nil || allowed {
		return err
	}
	return errTooManyNumbers
}

// findClaimantByMobile compares the numbers of all accounts. They are encrypted, and an index of their digests would
// have to follow every change of the key.
func (s *Service) findClaimantByMobile(ctx context.Context, number string) (claimant, error) {
	contacts, err := s.Reader.Contacts(ctx)
	if err != nil {
		return claimant{}, err
	}

	var found []claimant
	for login, contact := range contacts {
		if contact.Phone != number {
			continue
		}
		c, err := s.readClaimant(ctx, number, login)
		if err != nil {
			return claimant{}, err
		}
		if !c.user.Disabled {
			found = append(found, c)
		}
	}

	if len(found) != 1 {
		return claimant{name: number}, nil
	}
	return found[0], nil
}

// readClaimant returns the account with a login, if there is one, under the name that was typed for it.
func (s *Service) readClaimant(ctx context.Context, name, login string) (claimant, error) {
	user, hash, err := s.Reader.UserByLogin(ctx, login)
	if _, isUnknown := errors.AsType[*procedure.Error](err); err != nil && !isUnknown {
		return claimant{}, err
	}
	if user.Disabled {
		hash = ""
	}
	return claimant{name: name, user: user, hash: hash}, nil
}

// isClaimantsPassword is IsPassword for an official. Wrong passwords under both his names count towards one lockout.
// Only the name that has had maxAttempts itself is refused as locked. Under the other one every password is wrong until
// the lockout ends, since the answer "locked" would show that the two belong together.
func (s *Service) isClaimantsPassword(ctx context.Context, c claimant, password string) (bool, error) {
	address := s.Proxies.Client(rest.RequestOf(ctx))
	anywhere, here := attemptKey(c.name, "", c.hash), attemptKey(c.name, address, c.hash)
	endTurn, err := s.awaitTurn(ctx, here)
	if err != nil {
		return false, err
	}
	defer endTurn()

	if err := s.countAttempt(ctx, anywhere, here, unlimitedAttempts); err != nil {
		return false, err
	}

	// An unknown name is counted too, so that it causes the same work.
	shared := attemptKey(cmp.Or(c.user.ID, c.name), address, "both names "+c.hash)
	n, _, err := s.Logins.CountLoginAttempt(ctx, shared, s.Clock.Engine(), LockFor, maxAttempts)
	if err != nil {
		return false, errors.Join(err, s.uncountAttempt(ctx, anywhere, here))
	}
	if n == 0 {
		return s.hasher.matches(ctx, password, "")
	}

	if ok, err := s.checkCounted(ctx, password, c.hash, anywhere, here, shared); err != nil || !ok {
		return false, err
	}
	return true, s.clearBothNames(ctx, c, address)
}

// clearBothNames resets the counters of an official's login and of his mobile number, whichever he has typed.
func (s *Service) clearBothNames(ctx context.Context, c claimant, address string) error {
	contacts, err := s.Reader.Contacts(ctx, c.user.ID)
	if err != nil {
		return err
	}

	var keys []string
	for _, name := range []string{c.user.ID, contacts[c.user.ID].Phone} {
		keys = append(keys, attemptKey(name, "", c.hash), attemptKey(name, address, c.hash))
	}
	return s.Logins.ClearLoginAttempts(ctx, keys...)
}

// padRefusal waits until a multiple of s.refusalStep has passed since a sign-in began.
func (s *Service) padRefusal(ctx context.Context, began time.Time) {
	if s.refusalStep > 0 {
		_ = s.pause(ctx, s.refusalStep-s.Clock.Engine().Sub(began)%s.refusalStep) // only a caller who left fails
	}
}
