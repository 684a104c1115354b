package auth

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/alexedwards/argon2id"

	"gongzhi/internal/access"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Lockout. After 5 wrong passwords for one account from one address, that pair is locked for 15 minutes. Attempts on an
// account from any address only slow its sign-ins down, so that an outsider cannot lock an office out. An attempt is
// counted before the password is checked; otherwise concurrent guesses would all get through. Counters are keyed by the
// password hash too, so that a password reset by an administrator works at once.
const (
	maxAttempts         = 5
	LockFor             = 15 * time.Minute
	slowAfter           = 10
	slowStep            = 200 * time.Millisecond
	maxDelay            = 4 * time.Second
	unlimitedAttempts   = math.MaxInt32
	maxConcurrentHashes = 3 // each takes 64 MiB
)

// hashParams is the cost of a password hash: 64 MiB, three passes.
func hashParams() *argon2id.Params {
	return &argon2id.Params{Memory: 64 << 10, Iterations: 3, Parallelism: 2, SaltLength: 16, KeyLength: 32}
}

// HashPassword hashes a password with argon2id for the store.
func HashPassword(password string) (string, error) {
	return argon2id.CreateHash(password, hashParams())
}

// HashPublished hashes a password at minimal cost. Use it only where a slow hash protects nothing: for a published demo
// password, or a random one that is too long to guess.
func HashPublished(password string) (string, error) {
	return argon2id.CreateHash(password, CheapHashParams())
}

// CheapHashParams is the cost for passwords that protect nothing: those of the demo and of tests.
func CheapHashParams() *argon2id.Params {
	return &argon2id.Params{Memory: 64, Iterations: 1, Parallelism: 1, SaltLength: 16, KeyLength: 32}
}

// CheckPassword refuses a weak password. It requires 12 characters of three classes (等保 L3, CES1-01), without the
// login in it.
func CheckPassword(login, password string) error {
	kinds := map[string]bool{}
	for _, r := range password {
		switch {
		case unicode.IsLower(r):
			kinds["lower"] = true
		case unicode.IsUpper(r):
			kinds["upper"] = true
		case unicode.IsDigit(r):
			kinds["digit"] = true
		default:
			kinds["other"] = true
		}
	}

	if len([]rune(password)) < 12 || len(kinds) < 3 {
		return procedure.Invalidf("password.weak", "密码至少 12 位，并包含大写字母、小写字母、数字、符号中的三种。")
	}
	if login != "" && strings.Contains(strings.ToLower(password), strings.ToLower(login)) {
		return procedure.Invalidf("password.login", "密码中不能包含登录名。")
	}

	return nil
}

// hasher limits how many passwords are hashed at the same time.
type hasher struct {
	params  *argon2id.Params
	slots   chan struct{}
	decoy   func() string // a hash that no password has: an unknown account takes as long as a known one
	compare func(password, hash string) (bool, error)
}

func newHasher(params *argon2id.Params) hasher {
	decoy := sync.OnceValue(func() string {
		hash, _ := argon2id.CreateHash(rand.Text(), params) // empty after an error, which matches nothing
		return hash
	})
	return hasher{
		params:  params,
		slots:   make(chan struct{}, maxConcurrentHashes),
		decoy:   decoy,
		compare: argon2id.ComparePasswordAndHash,
	}
}

// matches reports whether password has the given hash. An empty hash never matches, but takes as long to
// check as a real one.
func (g hasher) matches(ctx context.Context, password, hash string) (bool, error) {
	select {
	case g.slots <- struct{}{}:
		defer func() { <-g.slots }()
	case <-ctx.Done():
		return false, ctx.Err()
	}
	known := hash != ""
	if !known {
		hash = g.decoy()
	}
	ok, err := g.compare(password, hash)
	return ok && known, err
}

var errLogin = rest.NewProblem(http.StatusUnauthorized, "login.failed",
	"账号、手机号或密码不正确。连续输错 5 次（账号和手机号合并计算），15 分钟内无法从当前地址登录。")

// login checks an official's password and second factor, and starts a session. A failed attempt is counted and written
// to the audit log.
func (s *Service) login(ctx context.Context, in *rest.Body[LoginInput]) (*rest.Reply[Me], error) {
	r := rest.RequestOf(ctx)
	if err := s.MayHaveSession(r); err != nil {
		return nil, err
	}

	began := s.Clock.Engine()
	user, err := s.authenticate(ctx, in.Body.Login, in.Body.Password)
	if err != nil {
		s.padRefusal(ctx, began)
		return nil, err
	}

	return s.signIn(ctx, user, in.Body.Code, in.Body.Notice)
}

// authenticate returns the official whose login or mobile number is name, if the password is his.
func (s *Service) authenticate(ctx context.Context, name, password string) (record.User, error) {
	c, err := s.findClaimant(ctx, name)
	if err != nil {
		return record.User{}, err
	}

	ok, err := s.isClaimantsPassword(ctx, c, password)
	if err != nil {
		return record.User{}, err
	}
	if !ok {
		s.Logger.InfoContext(ctx, "login", "ok", false)
		return record.User{}, cmp.Or(s.auditFailedSignIn(ctx, c.user), error(errLogin))
	}
	return c.user, nil
}

// signIn checks the second-factor code of an authenticated user, refuses one without a post, audits the sign-in and
// starts the session. It records notice as the version of the privacy notice seen. kept names the values to keep from
// the previous session.
func (s *Service) signIn(
	ctx context.Context, user record.User, code string, notice int, kept ...string,
) (*rest.Reply[Me], error) {
	if err := s.checkSecondFactor(ctx, user.ID, code); err != nil {
		if errors.Is(err, errCodeWrong) {
			err = cmp.Or(s.auditFailedSignIn(ctx, user), err)
		}
		return nil, err
	}

	s.Access.InvalidateCache()
	who, err := s.Access.Principal(ctx, user.ID, access.AnyPost)
	if err != nil {
		return nil, err
	}
	if who == nil {
		return nil, procedure.Errorf(procedure.Forbidden, "login.no_post",
			"您的账号暂无岗位，无法办理事项。请联系系统管理员。")
	}
	if err := s.auditSignIn(ctx, who, slices.Contains(kept, keyDemoEntry)); err != nil {
		return nil, err
	}

	if shown := personal.NoticeVersion(personal.Official, notice); shown.Version > 0 {
		if err := s.People.MarkPrivacyNoticeSeen(ctx, user.ID, shown.Version); err != nil {
			return nil, err
		}
	}

	if who.First, err = s.pendingSetup(ctx, who.User, who.Posts, slices.Contains(kept, keySSOToken)); err != nil {
		return nil, err
	}
	if err := s.startOfficialSession(ctx, who, kept...); err != nil {
		return nil, err
	}

	s.Logger.InfoContext(ctx, "login", "ok", true)
	return s.describeSession(ctx, who)
}

// attemptKey returns the key of an attempt counter. It is a digest, so that no login, address or
// password hash is stored.
func attemptKey(login, addr, hash string) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d:%s:%s:%s", len(login), login, addr, hash))
	return hex.EncodeToString(sum[:])
}

// Throttle counts one attempt at an action from an address (empty: from anywhere), and reports whether it is among the
// first limit attempts. The count starts again once no attempt has been counted for the duration pause.
func (s *Service) Throttle(
	ctx context.Context, action, address string, pause time.Duration, limit int,
) (allowed bool, err error) {
	n, _, err := s.Logins.CountLoginAttempt(ctx, attemptKey(action, address, ""), s.Clock.Engine(), pause, limit)
	return n > 0, err
}

// IsPassword reports whether password matches hash, and counts the attempt against login. It delays repeated attempts,
// and returns a refusal during a lockout. A right password resets the counters, and an attempt whose password could not
// be checked is not counted.
func (s *Service) IsPassword(ctx context.Context, login, password, hash string) (bool, error) {
	account, pair := attemptKey(login, "", hash), attemptKey(login, s.Proxies.Client(rest.RequestOf(ctx)), hash)
	endTurn, err := s.awaitTurn(ctx, pair)
	if err != nil {
		return false, err
	}
	defer endTurn()

	if err := s.countAttempt(ctx, account, pair, unlimitedAttempts); err != nil {
		return false, err
	}
	return s.checkCounted(ctx, password, hash, account, pair)
}

// awaitTurn waits until this server checks no other password under the key pair. An attempt counts as wrong until its
// password has been checked, so simultaneous right ones would otherwise lock each other out.
func (s *Service) awaitTurn(ctx context.Context, pair string) (endTurn func(), _ error) {
	ended := make(chan struct{})
	for {
		other, isTaken := s.checking.LoadOrStore(pair, ended)
		if !isTaken {
			return func() {
				s.checking.Delete(pair)
				close(ended)
			}, nil
		}

		select {
		case <-other.(chan struct{}):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// checkCounted reports whether password matches hash, in an attempt that is counted under keys. It resets the counters
// if it does, and takes the attempt back if the password could not be checked.
func (s *Service) checkCounted(ctx context.Context, password, hash string, keys ...string) (bool, error) {
	ok, err := s.hasher.matches(ctx, password, hash)
	if err != nil {
		return false, errors.Join(err, s.uncountAttempt(ctx, keys...))
	}
	if !ok {
		return false, nil
	}
	return true, s.Logins.ClearLoginAttempts(ctx, keys...)
}

// countAttempt counts a sign-in attempt under two keys: account, and pair (the account at one address). It returns a
// lockout refusal once pair has maxAttempts attempts or account has limit attempts. It sleeps before returning if
// account has more than slowAfter attempts.
func (s *Service) countAttempt(ctx context.Context, account, pair string, limit int) error {
	now := s.Clock.Engine()
	n, last, err := s.Logins.CountLoginAttempt(ctx, pair, now, LockFor, maxAttempts)
	if err != nil {
		return err
	}
	if n == 0 {
		return errLocked(last.Add(LockFor).Sub(now))
	}
	if n, last, err = s.Logins.CountLoginAttempt(ctx, account, now, LockFor, limit); err != nil {
		return err
	}
	if n == 0 {
		return errLocked(last.Add(LockFor).Sub(now))
	}
	if n <= slowAfter {
		return nil
	}

	if err := s.pause(ctx, min(time.Duration(n-slowAfter)*slowStep, maxDelay)); err != nil {
		return errors.Join(err, s.uncountAttempt(ctx, account, pair))
	}
	return nil
}

func errLocked(left time.Duration) error {
	return rest.NewProblem(http.StatusTooManyRequests, "login.locked",
		fmt.Sprintf("连续输错次数过多，请 %d 分钟后再试，或联系系统管理员。", int(left.Minutes())+1)).
		RetryIn(int(left.Seconds()) + 1)
}

// uncountAttempt takes back an attempt that was counted under keys, even if the request has been cancelled.
func (s *Service) uncountAttempt(ctx context.Context, keys ...string) (err error) {
	ctx = context.WithoutCancel(ctx)
	for _, key := range keys {
		err = errors.Join(err, s.Logins.DropLoginAttempt(ctx, key))
	}
	return err
}

func (s *Service) logout(ctx context.Context, _ *rest.None) (*rest.Done, error) {
	return &rest.Done{}, SignOut(ctx)
}

// requirePassword refuses with message unless password is the user's current one. A wrong password counts
// towards the lockout.
func (s *Service) requirePassword(ctx context.Context, user, password, message string) error {
	c, err := s.readClaimant(ctx, user, user)
	if err != nil {
		return err
	}
	if ok, err := s.isClaimantsPassword(ctx, c, password); err != nil || ok {
		return err
	}
	return procedure.Invalidf("password.wrong", "%s", message)
}

// changePassword replaces the caller's password after checking the old one. It refuses a weak or a
// recently used password.
func (s *Service) changePassword(ctx context.Context, in *rest.Body[PasswordInput]) (*rest.Done, error) {
	who := access.From(ctx)
	if err := s.requirePassword(ctx, who.User.ID, in.Body.Old, "原密码不正确，密码未修改。"); err != nil {
		return nil, err
	}
	if err := CheckPassword(who.User.ID, in.Body.New); err != nil {
		return nil, err
	}
	if in.Body.New == in.Body.Old {
		return nil, procedure.Invalidf("password.same", "新密码不能与原密码相同。")
	}

	switch n, was, err := s.isPreviousPassword(ctx, who.User.ID, in.Body.New); {
	case err != nil:
		return nil, err
	case was:
		return nil, procedure.Invalidf("password.former", "该密码曾被使用。新密码不得与最近 %d 个历史密码相同。", n)
	}

	return s.setPassword(ctx, who, in.Body.New)
}

// setPassword changes the password, which ends all of the user's sessions except the current one.
func (s *Service) setPassword(ctx context.Context, who *access.Principal, password string) (*rest.Done, error) {
	hash, err := s.Hash(ctx, password)
	if err != nil {
		return nil, err
	}
	if err := s.People.SetPassword(ctx, who.User.ID, hash); err != nil {
		return nil, err
	}
	s.Access.InvalidateCache()
	m := sessionManager(ctx)
	if err := m.RenewToken(ctx); err != nil {
		return nil, err
	}
	m.Put(ctx, keyFingerprint, access.Fingerprint(hash))
	return &rest.Done{}, s.updatePendingSetup(ctx)
}

// Hash hashes a password for the store. It waits while too many others are being hashed. The passwords that the
// fictional district sets while it plays its past are published, and get a cheap hash.
func (s *Service) Hash(ctx context.Context, password string) (string, error) {
	if s.isPlayingPast() {
		return HashPublished(password)
	}

	select {
	case s.hasher.slots <- struct{}{}:
		defer func() { <-s.hasher.slots }()
		return argon2id.CreateHash(password, s.hasher.params)
	case <-ctx.Done():
		return "", ctx.Err()
	}
}
