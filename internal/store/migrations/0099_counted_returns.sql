-- The performance report counts a return for the task that asks for a correction, and not for the task that submits it.
-- Built-in procedures ask for it with the answer supplement, and definitions with the answer more.
-- In a task's body a comma precedes its own answer, and a brace precedes the answer of each of its options.

-- +goose Up
UPDATE spells SET returned = FALSE
    WHERE returned AND id IN (SELECT id FROM tasks WHERE body LIKE '%,"answer":"submit"%');
UPDATE spells SET returned = TRUE
    WHERE id IN (SELECT id FROM tasks WHERE body LIKE '%,"answer":"supplement"%' OR body LIKE '%,"answer":"more"%');
