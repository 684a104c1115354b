-- An earlier release listed a case as having a moved deadline when an overdue task ended without an answer. The program
-- derives the alterations of the listed cases again, as it does for those that were written before 0087.

-- +goose Up
UPDATE cases SET body = replace(body, '"lateness_derived":true', '"lateness_derived":false')
    WHERE number IN (SELECT case_number FROM alterations WHERE how = 'deadline_moved');
