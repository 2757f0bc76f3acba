package io.fencegate.spring;

import io.fencegate.jdbc.FencedTransactions;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;

/** Provides a {@link FencedTransactionTemplate} for the only or primary {@link DataSource} and transaction manager. */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
        })
@ConditionalOnClass({FencedTransactions.class, DataSourceUtils.class})
@ConditionalOnSingleCandidate(DataSource.class)
public final class FencegateJdbcAutoConfiguration {
    FencegateJdbcAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnSingleCandidate(PlatformTransactionManager.class)
    FencedTransactionTemplate fencedTransactionTemplate(
            final DataSource dataSource, final PlatformTransactionManager transactionManager) {
        return new FencedTransactionTemplate(dataSource, transactionManager);
    }
}
